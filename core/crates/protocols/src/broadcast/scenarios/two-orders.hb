# chapter: Logical time and ordering
# position: 730
# summary: Causal order lets processes deliver concurrent messages in different orders, so replicas can diverge.
# keywords: causal broadcast, total order, concurrent messages, partial order, divergence
# digest: f120d70849f12dad (world 3, broadcast 2)
# button: "Use total order" set order total

scenario "Broadcast order: concurrent messages"
protocol broadcast
nodes 3
seed 1
latency 20ms..40ms
set order causal
client c1 at n1
client c2 at n2

at 100ms c1 post red
at 100ms c2 post blue
end 500ms

when deliver of n1 say "n1 broadcasts \"red\" while n2 broadcasts \"blue\"." "The messages are concurrent, and each sender delivers its own at once." # run: this bcab9bcab9
at 450ms say "n1 has delivered \"red\" first, and n2 \"blue\" first." "Causal order allows both. If these were writes to one key, the two replicas would now disagree." # point: delivered-n1 delivered-n2 # run: this bcab9bcab9

expect n1 delivered red blue
expect n2 delivered blue red
