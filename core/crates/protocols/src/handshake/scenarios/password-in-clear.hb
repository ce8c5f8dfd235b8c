# chapter: Security
# position: 5010
# summary: Without encryption, whoever carries a password can read it.
# keywords: eavesdropping, plaintext, cleartext, sniffing, password, confidentiality, Dolev-Yao intruder
# name: n1 Alice
# name: n2 Bob
# name: n3 Mallory
# digest: 48d098fe66561e8c (world 3, handshake 1)
# button: "Use a handshake" set handshake diffie-hellman
# button: "Forge a payment" tell n3 forge

scenario "A password in clear"
protocol handshake
latency 50ms
set handshake none

at 100ms tell n1 call-bob
end 600ms

when log-in say "Alice sends her password to Bob without encrypting it." "Her network is run by Mallory, who relays every message faithfully." # point: alice-1 # run: this 77ffa77ffa
when read say "Mallory reads the password as it passes." "She changes nothing, so neither Alice nor Bob can notice." # point: knows # run: this 77ffa77ffa

expect n3 password known
expect violated secrets stay secret
