# chapter: Security
# position: 5000
# summary: A handshake gives Alice and Bob a session key that the intruder between them cannot compute.
# keywords: secure channel, TLS, handshake, Diffie-Hellman, key exchange, certificate, session key, encryption, authentication
# name: n1 Alice
# name: n2 Bob
# name: n3 Mallory
# digest: 78c3245c1431fc78 (world 3, handshake 1)
# button: "Send a payment" tell n1 pay
# button: "Be the man in the middle" set intruder intercepts
# button: "Use no handshake" set handshake none

scenario "A secure channel"
protocol handshake
latency 50ms

at 100ms tell n1 call-bob
end 900ms

when call say "Alice calls Bob, and sends her key share g^a." "Every message passes through Mallory. The exponent a never leaves Alice." # point: alice-1 # run: this 7567f7567f
when respond say "Bob replies with his own share, a certificate and a signature." "He signs both names and both shares, so nobody can change them unnoticed." # point: bob-2 # run: this 7567f7567f
when establish of n1 say "Alice verifies Bob's signature, and signs in turn." "Each side combines its own exponent with the other's share, and gets the session key Kab." # point: alice-peer # run: this 7567f7567f
when establish of n2 say "Bob verifies Alice's signature, and welcomes her." "From now on, every record is encrypted with Kab." # point: bob-peer # run: this 7567f7567f
when accept of n2 say "Bob receives Alice's password." "Mallory has carried every message, but two shares are not enough to compute the key." # point: knows # run: this 7567f7567f

expect n1 peer Bob
expect n2 peer Alice
expect n3 password unknown
expect secrets stay secret
expect both sides agree on who is talking
