# chapter: Raft: reads
# position: 1080
# summary: Only replies to heartbeats that were sent after a read arrived can confirm that read.
# keywords: Raft, read index, heartbeat, message delay, stale read, linearizability
# digest: 827da48a0280cfe6 (world 3, raft 2)

scenario "Read index: a delayed heartbeat reply"
protocol raft with bug late-confirmation
nodes 3
seed 1
latency 20ms..40ms
set reads index
set client-timeout 5s
client c1 at n1
client c2 at n3
client c3 at n1

hold n2->n1 beat #4
at 20ms timeout n1
at 200ms c1 put x old
at 330ms c3 get x
when answer of c3: cut n1->n2
when answer of c3: cut n1--n3
at 480ms timeout n3
at 650ms c2 put x new
at 800ms c3 get x
at 900ms deliver n2->n1 beat #4
end 1200ms
when read of n1 say "n1 answers a read after a majority confirms that it leads." "One of n2's heartbeat replies is delayed in the network." # point: n1 # run: both dc26a891e4 a35a7c58d0
when leader of n3 say "{node} wins term {term}, but n1 is cut off and does not know." "c2 will write x = new through n3, and then c3 will read from n1 again." # point: {node} # run: both dc26a0939c a35a729d52
at 945ms say "n1 has counted the delayed reply for c3's new read." "n2 sent that reply before n3 was elected, so c3 gets a stale value. Heartbeat rounds must be numbered." # point: n1 # run: buggy dc26adc26a
at 945ms say "n1 has not counted the delayed reply for the new read." "It belongs to an earlier heartbeat round. c3 has to wait, but never sees the old value." # point: n1 # run: fixed a35a7a35a7
expect n1 state leader
expect leader n3 at 600ms
expect violated linearizable
