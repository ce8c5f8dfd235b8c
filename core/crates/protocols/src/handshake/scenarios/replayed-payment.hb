# chapter: Security
# position: 5080
# summary: A copy of an encrypted payment is just as valid as the original, unless the receiver remembers counters.
# keywords: replay attack, replay window, anti-replay, sequence number, counter, WireGuard, duplicate
# name: n1 Alice
# name: n2 Bob
# name: n3 Mallory
# digest: 8101f361f03c807c (world 3, handshake 1)
# button: "Fix it" fix

scenario "A replayed payment"
protocol handshake with bug no-replay-window
latency 50ms

at 10ms tell n1 call-bob
at 600ms tell n1 pay
at 800ms tell n3 replay
end 1100ms

when establish of n2 say "Alice and Bob have a session key that Mallory does not know." # run: both a172d4f205 3512367652
when credit say "Bob accepts Alice's payment of 10, which has counter 1." "Mallory can neither read it nor change it, but she keeps a copy." # point: bob-6 # run: both a172d6e8d0 351237e0f8
when replay say "Mallory sends the copy to Bob." "It has the right key and a valid integrity tag." # point: mallory-7 # run: both a172da172d 3512335123
at 851ms say "Bob accepts the payment again." "Alice has paid 10, and Bob has received 20." # point: bob-7 # run: buggy a172da172d
when repeat say "Bob has seen counter 1 before, so he discards the copy." "The tag covers the counter, so Mallory cannot give the copy a new one." # point: bob-7 # run: fixed 3512335123

expect n2 received 20
expect accepted records come from the peer
expect violated no record is accepted twice
