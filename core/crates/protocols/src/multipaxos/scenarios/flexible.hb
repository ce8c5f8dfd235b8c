# chapter: Paxos
# position: 1310
# summary: Smaller quorums for commands are safe if the quorums for electing a leader are larger.
# keywords: Flexible Paxos, FPaxos, quorum intersection, Multi-Paxos, availability, leader election
# digest: 74b3faa6e1743870 (world 3, multipaxos 1)
# figure: quorums
# button: "Use majorities" set phase-1-quorum 3; set phase-2-quorum 3
# button: "Crash the leader" crash leader

scenario "Flexible Paxos"
protocol multipaxos
nodes 5
seed 4
latency 20ms..40ms
set phase-1-quorum 4
set phase-2-quorum 2
client c1 at n1 every 200ms put x

at 20ms timeout n1
at 500ms crash n3 n4 n5
at 1300ms crash n1
at 1900ms restart n3 n4
at 2600ms restart n5
end 3500ms

when leader again say "{node} leads ballot {term}, and writes resume." "Small phase-2 quorums make commands cheaper, but the large phase-1 quorum makes a leader harder to replace." # run: this 99d0238a2e
when leader of n1 say "{node} leads ballot {term} with promises from four of five." "A command then needs only two acceptors. That is safe, because any four servers include one of any two." # run: this 99d0238a2e
when crash of n3 say "Three of the five servers crash, but writes continue." "n1 and n2 are a phase-2 quorum. With majority quorums, the cluster would have stopped." # point: phase-2 # run: this 99d02cc70d
when crash of n1 say "The leader crashes too, and n2 cannot replace it." "A new leader needs four promises, to be sure of hearing about every command that two servers accepted." # point: phase-1 # run: this 99d026ac0b
when restart of n4 say "n3 and n4 restart, but three promises are not enough." "A majority is running, and yet the cluster has no leader. This is the cost of the small phase-2 quorum." # point: phase-1 # run: this 99d02dc9ef
when restart of n5 say "n5 restarts, so four servers can promise again." "They include n2, which has accepted every chosen command." # run: this 99d0299d02

expect committed 3 at 1290ms
expect no leader at 2590ms
expect leader
expect one value per slot
expect linearizable
