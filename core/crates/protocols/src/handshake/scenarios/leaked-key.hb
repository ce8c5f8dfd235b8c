# chapter: Security
# position: 5090
# summary: Without forward secrecy, a private key that leaks today opens the traffic that was recorded before.
# keywords: forward secrecy, perfect forward secrecy, PFS, key compromise, ephemeral key, recorded traffic, key transport
# name: n1 Alice
# name: n2 Bob
# name: n3 Mallory
# digest: 91d8c7c5571d4cfd (world 3, handshake 1)
# button: "Use Diffie-Hellman" set handshake diffie-hellman

scenario "A key leaks later"
protocol handshake
latency 50ms
set handshake needham-schroeder

at 10ms tell n1 call-bob
at 700ms tell n2 leak-key
end 1s

when accept of n2 say "Bob has the password, and Mallory has a recording." "So far she cannot open any of it." # point: knows # run: this 4e8d0d3ece
when leak say "Later, Bob's private key leaks." # run: this 4e8d04e8d0
when steal say "Mallory opens the recorded handshake, and then the password." "Bob's key gives her Na and Nb, and those give her the session key." # point: knows # run: this 4e8d04e8d0

expect n3 password unknown at 690ms
expect n3 password known
expect violated old traffic stays secret after a leak
