# chapter: Security
# position: 5070
# summary: Encryption hides a payment, but only an integrity tag keeps the intruder from changing it.
# keywords: integrity, message authentication code, MAC, authenticated encryption, AEAD, malleability, bit flipping, tampering
# name: n1 Alice
# name: n2 Bob
# name: n3 Mallory
# digest: 0a7b66e45cfcc686 (world 3, handshake 1)

scenario "An altered payment"
protocol handshake with bug no-integrity-tag
latency 50ms

at 10ms tell n1 call-bob
at 550ms tell n3 hold
at 600ms tell n1 pay
at 750ms tell n3 alter
end 1s

when establish of n2 say "Alice and Bob have a session key that Mallory does not know." # run: both 57a528907d 5995367652
when pay say "Alice sends Bob an encrypted payment of 10." # point: alice-6 # run: both 57a52a7949 599539f4ee
when alter say "Mallory flips one bit of the ciphertext." "She cannot read the amount, but she knows where it is in the record." # point: mallory-6 # run: both 57a5257a52 5995359953
when credit say "Bob decrypts a payment of 522, and accepts it." "With a stream cipher, the same bit flips in the content." # point: bob-6 # run: buggy 57a5257a52
when bad-tag say "The record does not match its integrity tag, so Bob discards it." "A new tag would take the session key." # point: bob-6 # run: fixed 5995359953

expect n2 received 522
expect secrets stay secret
expect violated accepted records come from the peer
