# chapter: Byzantine faults
# position: 3530
# summary: Raft's followers believe their leader, so a single traitor can change what a client wrote.
# keywords: Raft, Byzantine fault, traitor, crash fault tolerance, fault model, message complexity
# digest: f8aa969d7bf6581c (world 3, raft 2)

scenario "One lying leader breaks Raft"
protocol raft
nodes 4
seed 1
latency 28ms..32ms
client c1 at n1

at 10ms timeout n1
at 20ms traitor n1 lies
at 150ms c1 put x 1
at 1150ms c1 get x
end 1400ms

when leader say "n1 wins the election, but it is a traitor." "Raft tolerates servers that crash. It assumes that a running server follows the protocol." # point: n1 # run: this 91c66d97d1
when append say "c1 writes x = 1, and n1 puts x = 2 into the log." "The followers never see the client's request, so they have no way to notice the change." # run: this 91c6663282
when commit say "The false entry commits, and n1 tells c1 “ok”." "Apart from heartbeats, the write cost only 6 messages between the four servers. PBFT spends 24 on it, and survives this lie." # run: this 91c6663282
at 1300ms say "c1 reads x = 2, a value that no client wrote." "All four logs agree, and all of them are wrong. More servers would not help, because they would all believe the leader." # run: this 91c6691c66

expect n2 x 2
expect violated linearizable
