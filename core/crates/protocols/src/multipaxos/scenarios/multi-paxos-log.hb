# chapter: Paxos
# position: 1285
# summary: A leader runs phase 1 once for the whole log, and then needs only phase 2 for each command.
# keywords: Multi-Paxos, replicated log, state machine replication, slot, stable leader, distinguished proposer, total order broadcast, consensus
# digest: 6396bfb3135d9b9f (world 3, multipaxos 1)
# button: "Crash the leader" crash leader
# button: "Run with five servers" nodes 5

scenario "Multi-Paxos: a replicated log"
protocol multipaxos
nodes 3
seed 1
latency 20ms..40ms
client c1 at n1 every 250ms put x

at 20ms timeout n1
end 2s

at 0s say "Three servers must agree on a whole log of commands." "Each position in the log is called a slot, and each slot is decided by its own instance of Paxos." # run: this 4fa33ebbaf
when prepare say "Phase 1: {node} sends one Prepare for all the slots." "A Prepare contains no value, so it can be sent before any command is known." # run: this 4fa334fa33
when leader say "A majority has promised, so {node} leads ballot {term}." "It can skip phase 1 from now on, until another server starts a higher ballot." # run: this 4fa334fa33
when propose say "Phase 2: {node} proposes c1's command for slot {index}." "The leader decides the order of the commands by giving each one the next free slot." # run: this 4fa334fa33
when chosen say "A majority has accepted, so slot {index} is chosen." "n1 executes the command and replies to c1. The others learn the result from its next message." # point: {node}-{index} # run: this 4fa334fa33
at 900ms say "Each further command takes just one round trip." "Every server executes the slots in order, so they all reach the same state. This is state machine replication." # run: this 4fa334fa33

expect leader n1
expect n1 ballot 1
expect committed 7
expect linearizable
