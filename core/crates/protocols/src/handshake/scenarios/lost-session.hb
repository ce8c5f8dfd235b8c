# chapter: Security
# position: 5100
# summary: A restart erases the session key, so the parties need a new handshake, and old records are useless.
# keywords: session key, restart, reconnect, rekey, recovery, cross-session replay
# name: n1 Alice
# name: n2 Bob
# name: n3 Mallory
# digest: 12d1d20fb151477e (world 3, handshake 1)
# button: "Replay the last payment" tell n3 replay

scenario "A restart loses the session"
protocol handshake
latency 50ms

at 10ms tell n1 call-bob
at 550ms crash n2
at 600ms restart n2
at 650ms tell n1 pay
at 1400ms tell n3 replay
end 1600ms

when restart say "Bob restarts without the session key and the replay window." "He kept both only in memory." # point: bob-peer # run: this 764d8dcba2
when invite say "Bob cannot open Alice's payment, so he asks her to call again." # run: this 764d8e1e60
at 1260ms say "A new handshake has given them a new key." "Its counters can safely start at 0 again." # point: bob-peer # run: this 764d8e1e60
at 1451ms say "Mallory replays the old payment, and Bob discards it." "It was encrypted with the old key. If Alice still wants to pay, she must send a new record." # run: this 764d8764d8

expect n2 key Ka2b2
expect n2 last unreadable
expect n2 received 0
expect no record is accepted twice
