# chapter: Raft: reads
# position: 1060
# summary: A leader that answers reads from its own state, without checking that it still leads, can return stale data.
# keywords: Raft, stale read, local read, read index, network partition, linearizable, linearizability
# digest: 6c28eb5cdcadb460 (world 3, raft 2)

scenario "Can a deposed leader serve a stale read?"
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

when partition say "A partition cuts the leader, n1, off from the majority." "c1 has just written x = old, and can reach only n1's side." # run: both a9d2b232ae bd19e31135
when leader of n3 say "{node} wins term {term} on the majority side." "No message can cross the partition, so n1 still believes that it is the leader." # point: {node} # run: both a9d2bb2f68 bd19e28929
when answer of c2 say "c2 writes x = new through n3." "The write is committed, so any read that starts from now on must see it." # run: both a9d2bfd0df bd19e4d728
when read of n1 say "{node} answers c1's read from its own state: x = old." "This stale read is not linearizable. n1 should first have checked with a majority that it still leads." # point: {node} # run: buggy a9d2ba9d2b
at 835ms say "n1 cannot reach a majority, so it does not answer c1's read." "c1 has to wait, but it never sees the old value." # point: n1 # run: fixed bd19ebd19e

expect leader n1 at 400ms
expect n1 state leader at 900ms
expect leader n3 at 570ms
expect violated linearizable
