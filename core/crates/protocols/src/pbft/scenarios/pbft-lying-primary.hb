# chapter: Byzantine faults
# position: 3540
# summary: The lie that breaks Raft only costs PBFT a view change, but each request takes four times as many messages.
# keywords: PBFT, Byzantine fault tolerance, BFT, view change, digital signature, Raft, message complexity, traitor
# digest: 2aa0473317300738 (world 3, pbft 1)
# button: "Keep n1 loyal" remove at 20ms traitor
# button: "Crash n2" crash n2

scenario "PBFT survives a lying primary"
protocol pbft
nodes 4
seed 1
latency 28ms..32ms
client c1 at n1

at 20ms traitor n1 lies
at 150ms c1 put x 1
at 1150ms c1 get x
end 1400ms

when lie say "c1 writes x = 1, and the primary proposes x = 2." "The same lie makes Raft store a value that no client wrote." # point: accepted-n2 accepted-n3 accepted-n4 # run: this bd535dba44
when reject say "The backups reject the proposal." "c1 signed its request, and the signature does not match x = 2." # point: accepted-{node} # run: this bd535dba44
when view-change say "c1's retry has gone unanswered, so the backups time out." "They start a view change, which makes the next replica the primary." # run: this bd535dba44
when answer say "The new primary n2 has committed x = 1." "Each request costs 24 messages between the four replicas, where Raft needs 6 and its heartbeats. The gap grows with the cluster." # run: this bd535dba44
at 1320ms say "c1 reads x = 1, although n1 is still lying." "The client waits for two matching replies, so one false reply does no harm." # point: result-c1 # run: this bd535bd535

expect answered 2 at 1320ms
expect n2 x 1
expect n2 view 2
expect linearizable
