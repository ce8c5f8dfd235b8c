# chapter: Zab and ZooKeeper
# position: 3230
# summary: Multi-Paxos decides each slot separately, so it can choose a command without the earlier one that it depends on.
# keywords: Multi-Paxos, Zab, primary order, pipelining, outstanding proposals, primary-backup, leader change
# digest: e127c73289750d3a (world 3, multipaxos 1)
# button: "Keep n2 running" remove at 650ms crash; remove at 700ms timeout

scenario "Primary order: Multi-Paxos can break it"
protocol multipaxos
nodes 3
seed 1
latency 20ms
set election-timeout 2s..3s
set client-tries 1
client c1 at n1
client c2 at n1
client c3 at n2
client c4 at n3

at 20ms timeout n1
at 200ms partition n1 | n2 n3
at 210ms c1 put x A
at 220ms c2 append x B
at 350ms timeout n2
at 450ms c3 put x C
at 650ms crash n2
at 650ms heal
at 700ms timeout n3
at 900ms c4 append x D
end 1300ms

at 260ms say "n1 proposes A for slot 1 and B for slot 2, while cut off." "Suppose that B is a change computed from the state after A. This is the run in figure 1 of the Zab paper." # run: this e3f5b47b09
when chosen of n2 say "The next leader, n2, gets C chosen for slot 1." "Its majority has never heard of A or B." # run: this e3f5b57d7d
when take-over of n3 say "The third leader, n3, finds B in slot 2 on n1." "Paxos recovers each slot separately. B might have been chosen, so n3 must propose it again." # point: n3-2 # run: this e3f5b947f8
when answer of c4 say "The log is C, B, D: it has B without A." "Paxos is still correct for independent commands. But a primary that sends state changes needs primary order." # point: n3-1 n3-2 # run: this e3f5be3f5b

expect n3 x CBD
expect one value per slot
expect linearizable
