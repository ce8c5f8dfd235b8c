# chapter: Security
# position: 5095
# summary: With Diffie-Hellman, the long-term keys only sign, so their leak opens no earlier session.
# keywords: forward secrecy, perfect forward secrecy, PFS, ephemeral Diffie-Hellman, key compromise, TLS 1.3
# name: n1 Alice
# name: n2 Bob
# name: n3 Mallory
# digest: 6b3a373ece08b73e (world 3, handshake 1)
# button: "Use Needham-Schroeder" set handshake needham-schroeder

scenario "Forward secrecy"
protocol handshake
latency 50ms

at 10ms tell n1 call-bob
at 700ms tell n2 leak-key
end 1s

when accept of n2 say "Bob has the password, and Mallory has a recording." "The session key came from two exponents that were never sent." # point: knows # run: this 3c9f767652
when steal say "Mallory obtains Bob's private key, but it opens nothing." "She could use it to pose as Bob in a later handshake, but this session stays secret." # point: knows # run: this 3c9f73c9f7

expect n3 keys Bob
expect n3 password unknown
expect old traffic stays secret after a leak
