# chapter: Reads from a leader
# position: 1060
# summary: Why a leader must not answer reads from its own memory: it may lead no longer.
# keywords: stale read, read index, partition, linearizability
# digest: 6c28eb5cdcadb460 (world 3, raft 2)

scenario "A read on the wrong side"
protocol raft with bug read-locally
nodes 5
seed 1
latency 20ms..40ms
set client-timeout 5s
client c1 at n1
client c2 at n3

at 20ms timeout n1
at 250ms c1 put x old
at 420ms partition n1 n2 c1 | n3 n4 n5 c2
at 430ms timeout n3
at 580ms c2 put x new
at 800ms c1 get x
end 1s

when leader of n3 say "{node} leads term {term} on the other side of the cut." "n1 does not know. Nobody can tell it." # run: both a9d2bb2f68 bd19e28929
when read of n1 say "{node} believes that it leads, and answers from its own memory." "It should have asked a majority first. It would have waited in vain, and said nothing." # run: buggy a9d2ba9d2b
at 835ms say "n1 cannot reach a majority, so it does not answer c1's read." "c1 has to wait, but it never sees the old value." # run: fixed bd19ebd19e

expect leader n1 at 400ms
expect n1 state leader at 900ms
expect leader n3 at 570ms
expect violated linearizable
