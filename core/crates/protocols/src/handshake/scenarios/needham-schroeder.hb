# chapter: Security
# position: 5050
# summary: Each side proves who it is by returning a nonce that only its private key can open.
# keywords: Needham-Schroeder, Needham-Schroeder-Lowe, nonce, challenge-response, mutual authentication, public-key encryption
# name: n1 Alice
# name: n2 Bob
# name: n3 Mallory
# digest: 09ea48d7fdfad3e2 (world 3, handshake 1)
# button: "Leak Bob's private key" tell n2 leak-key
# button: "Let Alice call Mallory" tell n1 call-mallory

scenario "Needham-Schroeder"
protocol handshake
latency 50ms
set handshake needham-schroeder

at 100ms tell n1 call-bob
end 900ms

when call say "Alice encrypts a new nonce, Na, with Bob's public key." "Only Bob's private key opens this envelope." # point: alice-1 # run: this 402f6402f6
when respond say "Bob returns Na, and adds his own nonce and his name." "He encrypts them with Alice's public key." # point: bob-2 # run: this 402f6402f6
when establish of n1 say "Alice gets Na back, so Bob has read her message." "She returns Nb to prove the same to him." # point: alice-peer # run: this 402f6402f6
when establish of n2 say "Bob gets Nb back, and accepts Alice." "The session key Kab is made from the two nonces, and Mallory has read neither." # point: bob-peer # run: this 402f6402f6

expect n2 peer Alice
expect n3 nonces none
expect both sides agree on who is talking
expect secrets stay secret
