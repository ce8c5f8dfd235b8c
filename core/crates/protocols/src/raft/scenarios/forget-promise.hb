# chapter: Logs and leaders
# position: 940
# summary: Why a machine that restarts must wait before it votes, where leaders read by lease.
# keywords: leader lease, crash recovery, stale read, linearizability
# digest: ba61a6aebefb72a6 (world 3, raft 2)

scenario "A voter that did not wait"
protocol raft with bug forget-promise
nodes 3
seed 1
latency 20ms..40ms
set reads lease
set election-timeout 400ms..600ms
set client-timeout 5s
client c1 at n1
client c2 at n3
client c3 at n1

at 20ms timeout n1
at 300ms c1 put x old
at 400ms cut n1--n3
at 900ms partition n1 c1 c3 | n2 n3 c2
at 905ms kill n2
at 910ms restart n2
at 920ms timeout n3
at 1050ms c2 put x new
at 1180ms c3 get x
end 1500ms
when ignore of n2 say "n3 hears no leader and asks for votes. {node} hears one, and ignores it." "n1's lease rests on that: nobody votes who heard it within 400 ms." # run: both 61f72795d6 4ee0be25c0
when partition say "n1 is cut off. The same moment n2's process dies and comes back." "Its disk holds term, vote and log. When it last heard a leader is not on it." # run: both 61f72f335e 4ee0bb378f
when leader of n3 say "{node} leads term {term}: n2, just restarted, has voted for it." "n1's lease still runs." # run: buggy 61f7212ff9
when read of n1 say "n1 answers by its lease, after c2 was told of its write at n3." "A server that restarts must wait before it votes, as if it had just heard a leader." # run: buggy 61f7261f72
at 990ms say "n2 has just restarted, so it does not vote for n3." "It may have heard a leader just before it died, so it waits for one election timeout." # run: fixed 4ee0b3ad86
when read of n1 say "n1 answers the read under its lease, and the answer is correct." "No other leader has been elected, so c2's write has not happened." # run: fixed 4ee0b4ee0b
expect leader n3 at 1s
expect n1 state leader at 1230ms
expect violated linearizable
