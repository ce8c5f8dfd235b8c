# chapter: Byzantine faults
# position: 3470
# summary: With signatures, three generals survive the lie that defeats them with oral messages.
# keywords: signed messages, digital signature, SM(m), Byzantine generals problem, forgery, traitor
# digest: d5d7a9846c622cfe (world 3, byzantine-generals 1)
# button: "Use oral messages" set messages oral
# button: "Skip the signature check" bug forgeable

scenario "Signatures expose a forged order"
protocol byzantine-generals
nodes 3
seed 1
latency 40ms..60ms
set messages signed

at 20ms traitor n3 lies
end 400ms

when command say "The loyal commander signs an order to attack." "n3 is a traitor. With oral messages, it could make n2 retreat." # run: this 700ae700ae
when lie say "n3 changes the order to “retreat” and relays it." "It can add its own signature, but the commander's signature still belongs to “attack”." # point: n3-tells-n2 # run: this 700ae700ae
when forgery say "n2 discards the forged order and attacks." "A treacherous lieutenant can only relay a signed order or withhold it, so three generals are enough." # point: n3-tells-n2 # run: this 700ae700ae

expect n2 decision attack
expect a loyal commander is obeyed
