# chapter: Logical time and ordering
# position: 770
# summary: A sender that reuses sequence numbers has its new messages discarded as duplicates.
# keywords: sequence number, crash recovery, reliable broadcast, deduplication, stable storage
# digest: af55bf82eac759f2 (world 3, broadcast 2)
# button: "Save the sequence number" fix

scenario "Sequence numbers that reset after a crash"
protocol broadcast with bug sequence-restarts
nodes 3
seed 1
latency 20ms..40ms
set order fifo

at 100ms tell n1 broadcast 7
at 300ms kill n1
at 310ms restart n1
at 400ms tell n1 broadcast 8
end 700ms

when post of n1 say "n1 broadcasts the value 7 as its message #1." "Receivers use the sequence number to detect duplicates." # run: both 04b3144633 1ab2d5d295
when restart say "n1 restarts and has forgotten its sequence number." "It never saved the number to disk, so its next message will be #1 again." # run: buggy 04b31a0599
when duplicate of n2 say "n2 receives the value 8 as #1, and drops it as a duplicate." "n2 also acknowledges #1, so n1 will never resend the message." # point: delivered-n2 # run: buggy 04b3104b31
when restart say "n1 restarts and reads its sequence number from disk." "Its next message will be #2." # run: fixed 1ab2d0de95
at 500ms say "n2 and n3 have delivered both 7 and 8." "n1 sent 8 with a new sequence number, so it was not mistaken for a duplicate." # run: fixed 1ab2d1ab2d

expect n2 delivered 7
expect n3 delivered 7
expect violated missed messages are sent again
expect violated delivered once and only if broadcast
