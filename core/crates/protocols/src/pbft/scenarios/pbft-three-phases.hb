# chapter: Byzantine faults
# position: 3500
# summary: Four replicas order a request in three phases, so that none of them has to trust the primary.
# keywords: PBFT, Byzantine fault tolerance, BFT, pre-prepare, prepare, commit, quorum certificate, 3f + 1, state machine replication
# digest: e557a7b2755c2f1e (world 3, pbft 1)
# button: "Make n1 lie" at 20ms traitor n1 lies
# button: "Crash n4" crash n4
# button: "Crash n1" crash n1

scenario "PBFT: pre-prepare, prepare and commit"
protocol pbft
nodes 4
seed 1
latency 28ms..32ms
client c1

at 100ms c1 put x 1
end 1200ms

when pre-prepare say "The primary n1 gives c1's request sequence number 1." "It sends this pre-prepare to the three backups. They cannot tell yet whether n1 has told them all the same thing." # point: accepted-n1 # run: this b5fdcb5fdc
when prepare say "Each backup tells all the others what n1 proposed." "These prepare messages let the replicas compare what they were told." # run: this b5fdcb5fdc
when prepared say "{node} is prepared: three of four replicas agree." "n1 can no longer give this number to another request. Each prepared replica now sends a commit message to all the others." # point: prepared-{node} # run: this b5fdcb5fdc
when commit say "{node} has three commits, so it executes the request." "Enough replicas are prepared for the request to keep its number under any later primary." # point: committed-{node} # run: this b5fdcb5fdc
when answer say "c1 accepts the result after two matching replies." "At most one replica lies, so one of the two is loyal. The write took five message delays and 24 messages between replicas." # point: result-c1 # run: this b5fdcb5fdc

expect answered 1
expect n4 x 1
expect n1 view 1
expect linearizable
