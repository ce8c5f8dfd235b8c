# chapter: Paxos
# position: 1290
# summary: A new leader proposes again whatever may have been chosen, and fills the remaining gaps with no-ops.
# keywords: Multi-Paxos, log gap, hole, no-op, leader change, recovery, state machine replication
# digest: 9e3a7214797e79ed (world 3, multipaxos 1)
# button: "Keep n1 running" remove at 440ms crash; remove at 520ms timeout
# button: "Execute past the gap" bug skip-gap

scenario "Multi-Paxos: a gap in the log"
protocol multipaxos
nodes 3
seed 1
latency 20ms..40ms
client c1 at n1
client c2 at n1
client c3 at n1

drop n1->n2 accept #2
drop n1->n3 accept #2
at 20ms timeout n1
at 200ms c1 put x 1
at 320ms c2 put y 2
at 330ms c3 put z 3
at 440ms crash n1
at 520ms timeout n2
end 1800ms

when leader of n1 say "{node} leads ballot {term}, after one phase 1 for all the slots." "From now on, each command needs only phase 2: an Accept and its replies." # run: this 1d54ebf374
when chosen of n1 say "Slot {index} is chosen, because a majority has accepted it." "Two more commands are about to arrive, and the leader will propose both without waiting." # run: this 1d54e43fcc
when gap say "Slot {index} is chosen, but the Accepts for slot 2 were lost." "Commands must be executed in order, so the gap blocks slot 3 and c3 has to wait." # point: n2-2 n3-2 # run: this 1d54e5b3cb
when crash say "{node} crashes before it can resend slot 2." "The command for slot 2 exists only on n1." # run: this 1d54e688bd
when prepare of n2 say "{node} times out and starts phase 1 with ballot {term}." "It asks the acceptors what they have accepted from slot {index} onwards." # run: this 1d54e1d54e
when no-op of n2 say "n2 proposes slot 3 again, and fills slot {index} with a no-op." "Slot 3 may already be chosen, so it must stay. No one in the majority accepted slot 2, so it was not chosen." # point: n2-2 # run: this 1d54e1d54e
when answer of c2 say "c3's command ran in slot 3, and c2's retry ran in slot 4." "Clients number their commands, so a retry is executed only once, even if it gets a second slot." # run: this 1d54e1d54e

expect n1 applied 1 at 439ms
expect n1 chosen 1 at 439ms
expect answered 1 at 439ms
expect n2 z 3
expect n2 y 2
expect answered 3
expect all servers apply the same commands
expect linearizable
