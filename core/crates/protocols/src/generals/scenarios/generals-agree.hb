# chapter: Networks
# position: 45
# summary: Two generals exchange a plan and three acknowledgements, and attack together because nothing is lost.
# keywords: two generals problem, coordinated attack, acknowledgement, ack, agreement, handshake
# digest: 505be42ce172ba8d (world 3, two-generals 1)
# button: "Lose the last ack" drop n2->n1 acknowledgement #2
# button: "Cut the link" partition n1 | n2

scenario "Two generals: a plan and its acknowledgements"
protocol two-generals
nodes 2
seed 1
latency 60ms..80ms
set acknowledgements 3
set dawn 600ms

end 700ms

when send say "General n1 sends the plan: attack at dawn." "A general who attacks alone loses. Each will attack only if every message that it expects has arrived by dawn." # run: this ff666ff666
when hear of n2 say "n2 receives the plan and replies with ack 1." "An acknowledgement (ack) tells the sender that its message arrived. Here the generals have agreed to exchange three." # point: plan # run: this ff666ff666
when hear of n1 say "n1 receives ack 1 and confirms it with ack 2." "n1 now knows that n2 has the plan, but n2 does not yet know that n1 knows." # point: ack-1 # run: this ff666ff666
at 420ms say "Ack 3 has arrived, so both generals will attack." "n2 sent ack 3 and cannot know that it arrived, because nothing acknowledges the last message." # point: ack-3 # run: this ff666ff666
at 610ms say "At dawn, both generals attack." "The protocol worked, but only because the last message happened to get through." # point: dawn-n1 dawn-n2 # run: this ff666ff666

expect n1 decision attack
expect n2 decision attack
expect both attack or neither
