# chapter: Gossip
# position: 235
# summary: Nodes that stop spreading an old rumour save messages, but can leave some nodes without the update.
# keywords: rumour mongering, rumor mongering, residue, gossip protocol, epidemic protocol, susceptible, infective, removed, SIR model, anti-entropy
# button: "Stop after three tries" set stop-after 3
# button: "Add anti-entropy" set anti-entropy 10
# digest: 31b5ea0c64dc54cd (world 3, gossip 1)

scenario "Rumour mongering: does everyone hear?"
protocol gossip
nodes 100
seed 1
latency 25ms..40ms
disk 1us
set exchange push
set stop counter
set feedback on
set stop-after 1
client c1 at n1

at 30ms c1 tell x 1
end 3s

when tell say "One node out of 100 gets an update and starts to spread it." "To save messages, a node will stop as soon as it pushes the rumour to a node that already has it." # run: this 3589435894
when tire say "{node} learns that its partner already knew, and stops." "In the language of epidemics, this node is no longer infective but removed." # point: {node} # run: this 3589435894
at 1200ms say "The rumour has died out, and 23 nodes never got it." "These nodes are called the residue. Anti-entropy, a periodic comparison of all data, would reach them too." # run: this 3589435894

expect committed = 0
