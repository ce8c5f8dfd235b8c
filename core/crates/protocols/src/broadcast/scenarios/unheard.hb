# chapter: Logical time and ordering
# position: 750
# summary: The earliest message that a process has seen is not necessarily the earliest one that was sent.
# keywords: total order broadcast, atomic broadcast, Lamport timestamp, acknowledgement, message stability
# digest: 0822d93dc4d8b4f4 (world 3, broadcast 2)
# button: "Wait to hear from all" fix

scenario "Total order broadcast without waiting"
protocol broadcast with bug deliver-unheard
nodes 3
seed 1
latency 20ms..40ms
set order total
client c1 at n1
client c2 at n2

at 100ms c1 post red
at 100ms c2 post blue
end 500ms

when deliver of n2 say "n2 broadcasts \"blue\" and delivers it without waiting." "It is the earliest message that n2 knows of, but n1's \"red\" belongs before it in the total order." # run: buggy db1fbdb1fb
when deliver of n1 say "n1 delivers \"red\" first, so the two orders differ." "A process must hear a later timestamp from every other process before it delivers a message." # point: delivered-n1 delivered-n2 # run: buggy db1fbdb1fb
when wait of n2 say "n2 holds back both \"red\" and \"blue\"." "An earlier message may still be in flight, so n2 waits for a later timestamp from every other process." # point: held-n2 # run: fixed 108c2108c2
when deliver of n2 say "n2 delivers \"red\" first." "The timestamps are equal, and the lower sender ID breaks the tie." # run: fixed 108c2108c2
when deliver of n1 say "n1 also delivers \"red\" first." "Both processes sort by the same rule, so their orders agree." # run: fixed 108c2108c2

expect violated the same order everywhere
