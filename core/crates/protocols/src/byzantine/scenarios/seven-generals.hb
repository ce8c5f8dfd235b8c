# chapter: Byzantine faults
# position: 3440
# summary: Two traitors call for a third round, and for a majority of majorities.
# keywords: Byzantine generals problem, OM(2), recursion, exponential information gathering, collusion, message complexity
# digest: 5259863de4842f20 (world 3, byzantine-generals 1)
# button: "Skip the third round" bug one-round-less
# button: "Sign the messages" set messages signed

scenario "Seven generals and two traitors"
protocol byzantine-generals
nodes 7
seed 1
latency 40ms..60ms
set traitors 2

at 20ms traitor n1 equivocates
at 20ms traitor n7 equivocates
end 450ms

when command say "The commander and n7 are both traitors." "n1 orders half of the lieutenants to attack (A) and half to retreat (R), and n7 will back up both stories." # point: n1 n7 # run: this a95f1a95f1
at 200ms say "The lieutenants also relay what was relayed to them." "This third round exposes a lieutenant that equivocates. Each letter becomes the majority of what the others say that lieutenant told them." # point: n7-tells-n2 # run: this a95f1a95f1
at 320ms say "All five loyal lieutenants retreat." "The third round has given them all the same six values, and each takes their majority. OM(2) needs 156 messages for one decision." # point: decision-n2 # run: this a95f1a95f1

expect n2 decision retreat
expect n3 decision retreat
expect n4 decision retreat
expect n5 decision retreat
expect n6 decision retreat
expect loyal lieutenants agree
