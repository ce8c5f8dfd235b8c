# chapter: Logs and leaders
# position: 910
# summary: Why the term must be on disk, too: who forgets it votes twice in it.
# keywords: term, persistent state, crash recovery, split brain
# digest: 1727da429b9cdfe9 (world 3, raft 2)

scenario "The forgotten term"
protocol raft with bug forget-term
nodes 5
seed 1764
latency 20ms..40ms
client c1 every 200ms put x

at 900ms crash leader
at 1s partition n1 n2 n5 | n3 n4
at 1120ms restart n3
at 1125ms crash n2
at 1150ms partition n1 n5 | n2 n3 n4
at 1160ms restart n2
end 1500ms

when leader of n3 say "{node} leads term {term}. The term is kept in memory only." "The rule that the term is on disk before a vote leaves is switched off." # run: buggy 6641d0ced1
when crash of n3 say "{node} is dead. Soon the others will vote." # run: both 6641dc72a8 f1633bf286
when election of n1 say "{node} asks for votes in term {term}. n2 and n5 can hear it." # run: buggy 6641d74e0f
when crash of n2 say "n2 has voted in term 2. A power cut makes it forget the term." "It will wake up in term 1, and term 2 will look new to it." # run: buggy 6641d8aa2a
when election of n4 say "{node}, on the other side, asks n2 for a vote in term 2 as well." # run: buggy 6641d6641d
when leader of n3 say "n3 leads term {term}. Each node stores its term on disk." "Waiting for the disk shifts the timing, so this election differs from the buggy run." # run: fixed f1633e39b9
when leader of n5 say "n5 wins term {term} with the votes of n1 and n2." # run: fixed f1633f9d04
when restart of n2 say "n2 restarts and still knows that it has voted in term 2." # run: fixed f1633f1633
at 1380ms say "n3 can only win in a new term, term 3." "Term 2 never has a second leader." # run: fixed f1633f1633

expect n1 vote n3 at 800ms
expect n2 vote n1 at 1124ms
expect leader n1 at 1180ms
expect n1 term 2 at 1180ms
expect leader n4
expect n4 term 2
expect violated one leader per term
