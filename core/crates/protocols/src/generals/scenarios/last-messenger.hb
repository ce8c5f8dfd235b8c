# chapter: Networks
# position: 50
# summary: No number of acknowledgements lets two generals be sure of attacking together over a lossy link.
# keywords: two generals problem, coordinated attack, common knowledge, acknowledgement, message loss, lossy link, impossibility
# digest: 74254336941d329b (world 3, two-generals 1)
# button: "Let ack 3 through" remove drop

scenario "Two generals: losing an acknowledgement"
protocol two-generals
nodes 2
seed 1
latency 20ms..40ms
set acknowledgements 3
set dawn 600ms

drop n2->n1 acknowledgement #2
end 700ms

when hear of n2 say "General n2 receives n1's plan to attack at dawn." "A general who attacks alone loses, so n2 sends an acknowledgement (ack 1) to confirm that it has the plan." # point: plan # run: this 000da000da
when hear of n1 say "n1 receives ack 1 and confirms it with ack 2." "They have agreed on three acks. Each general will attack only if every message that it expects has arrived." # run: this 000da000da
when lost say "n2 sends the last message, ack 3, and it is lost." "n2 cannot notice the loss, because it expects no reply to the last message." # point: ack-3 # run: this 000da000da
at 620ms say "At dawn n2 attacks, but n1 lacks ack 3 and stays." "More acknowledgements would not help. Some message is always the last, and its sender never learns whether it arrived." # point: dawn-n1 dawn-n2 # run: this 000da000da

expect n1 decision none at 590ms
expect n2 sure yes at 590ms
expect n1 sure no at 590ms
expect n2 decision attack
expect n1 decision stay
expect violated both attack or neither
