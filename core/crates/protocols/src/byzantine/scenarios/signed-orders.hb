# chapter: Byzantine faults
# position: 3460
# summary: Each general signs the order that it passes on, so anyone can verify where the order came from.
# keywords: signed messages, digital signature, SM(m), Byzantine generals problem, signature chain, authentication
# digest: 5050fc973675c4a5 (world 3, byzantine-generals 1)
# button: "Make n3 a traitor" traitor n3 lies
# button: "Make n1 equivocate" traitor n1 equivocates

scenario "Byzantine generals: signed messages"
protocol byzantine-generals
nodes 3
seed 1
latency 40ms..60ms
set messages signed
set start 300ms

end 600ms

at 10ms say "Three generals sign everything that they send." "Anyone can verify a signature or pass it on, but nobody can forge one." # run: this 673c1673c1
when command say "The commander signs its order: “attack:1”." "The numbers after an order name the generals that have signed it." # point: n1-tells-n2 n1-tells-n3 # run: this 673c1673c1
when relay say "{node} adds its own signature and relays the order." "The receiver gets proof of what the commander said, and does not have to take the sender's word for it." # run: this 673c1673c1
when attack say "{node} has seen only one signed order, and obeys it." "This is the signed messages algorithm SM(1). A lieutenant collects a set of orders instead of counting votes." # point: decision-{node} # run: this 673c1673c1

expect n2 decision attack
expect n3 decision attack
