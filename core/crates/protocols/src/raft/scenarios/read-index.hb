# chapter: Raft: reads
# position: 1055
# summary: A leader confirms with one round of heartbeats that it still leads, and then answers a read from its own state.
# keywords: Raft, read index, ReadIndex, linearizable read, linearizability, no-op entry, heartbeat, read-only query
# button: "Read with a lease" set reads lease
# button: "Skip the majority check" bug read-locally
# digest: c1a3553eefc131ef (world 3, raft 2)

scenario "Linearizable reads with a read index"
protocol raft
nodes 3
seed 1
latency 20ms..40ms
set reads index
client c1 at n1
client c2 at n1

at 20ms timeout n1
at 250ms c1 put x 1
at 500ms c2 get x
end 1s

when commit say "{node} commits a no-op entry at the start of its term." "A new leader has every committed entry, but it only knows which ones they are once it has committed one of its own." # point: {node} # run: this bbe60b769a
when answer of c1 say "c1's write of x = 1 is committed." "To be linearizable, any read that starts from now on must return this value or a newer one." # run: this bbe601d8f3
at 535ms say "n1 has received c2's read, and sends a round of heartbeats." "It notes its commit index, 2, as the read index. Before answering, it must check that no newer leader has replaced it." # point: n1 # run: this bbe60bbe60
when read say "A majority has replied, so {node} answers from its own state." "No newer leader existed when the read arrived, and n1 has applied its log up to the read index." # run: this bbe60bbe60
when answer of c2 say "c2 reads x = {value}, and the logs have not grown." "The read cost one round trip to a majority, but no disk write." # run: this bbe60bbe60

expect n1 reading 1 at 535ms
expect n1 commit 2 at 535ms
expect n1 log 1 1
expect answered 2
expect linearizable
