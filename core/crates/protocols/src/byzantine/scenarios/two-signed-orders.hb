# chapter: Byzantine faults
# position: 3480
# summary: Two contradictory signed orders prove that the commander is a traitor, and every lieutenant gets both.
# keywords: signed messages, digital signature, SM(m), Byzantine generals problem, equivocation, proof of misbehaviour
# digest: fd0eaec2ccf45530 (world 3, byzantine-generals 1)
# button: "Keep n1 loyal" remove at 20ms traitor

scenario "A commander signs two different orders"
protocol byzantine-generals
nodes 3
seed 1
latency 40ms..60ms
set messages signed

at 20ms traitor n1 equivocates
end 400ms

when command say "n1 signs “retreat” for n2 and “attack” for n3." "Signatures do not prevent equivocation, because a traitor can sign whatever it likes in its own name." # point: n1-tells-n2 n1-tells-n3 # run: this 323d4323d4
when relay say "Each lieutenant relays the order that it received." "Both orders carry a valid signature of the commander, so both lieutenants accept both." # run: this 323d4323d4
when retreat of n3 say "Both lieutenants hold both orders, and both retreat." "They apply the same rule to the same set. The two signatures also prove that the commander is a traitor." # point: decision-n2 decision-n3 # run: this 323d4323d4

expect n2 decision retreat
expect n3 decision retreat
expect loyal lieutenants agree
