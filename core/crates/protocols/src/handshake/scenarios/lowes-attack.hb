# chapter: Security
# position: 5060
# summary: Alice calls Mallory, who uses that call to pose as Alice to Bob without breaking any encryption.
# keywords: Lowe's attack, Needham-Schroeder, impersonation, interleaving, model checking, protocol verification, man in the middle
# name: n1 Alice
# name: n2 Bob
# name: n3 Mallory
# digest: 9f55da18947dcce9 (world 3, handshake 1)

scenario "Lowe's attack"
protocol handshake with bug no-responder-name
latency 50ms
set handshake needham-schroeder
set intruder holds

at 100ms tell n1 call-mallory
at 200ms tell n3 re-encrypt
at 350ms tell n3 forward
at 500ms tell n3 re-encrypt
end 800ms

when call say "Alice calls Mallory, on purpose." "Mallory is a registered user, so Alice encrypts her nonce with Mallory's public key." # point: alice-1 # run: both 06c9faf670 64c6df9d38
when re-encrypt say "Mallory opens the message, and encrypts it again for Bob." "To Bob, it looks like a call from Alice." # point: mallory-1 # run: both 06c9ff0716 64c6d12069
when forward say "Mallory cannot open Bob's challenge, so she passes it to Alice." "It contains Na, as the reply that Alice expects from Mallory would." # point: mallory-2 # run: both 06c9fd89e6 64c6d0da1b
when establish of n1 say "Alice takes the challenge for Mallory's, and sends Nb back to her." "Alice has just decrypted Bob's nonce for Mallory." # point: alice-3 # run: buggy 06c9fd89e6
when establish of n2 say "Bob gets Nb back, and believes that he is talking to Alice." "Mallory knows both nonces, and so she has the session key." # point: bob-peer # run: buggy 06c9f06c9f
when wrong-name say "The challenge says “Bob”, but Alice has called Mallory." "Alice discards it, and Nb stays secret. That one name is Lowe's fix." # point: alice-2 # run: fixed 64c6d0da1b

expect n1 peer Mallory
expect n2 peer Alice
expect n3 nonces "Na, Nb"
expect violated both sides agree on who is talking
expect violated secrets stay secret
