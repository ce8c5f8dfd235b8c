# chapter: Physical clocks
# position: 470
# summary: Replicas diverge unless they all break ties between equal timestamps in the same way.
# keywords: last write wins, tie-breaking, convergence, divergence, timestamp
# button: "Break ties by replica ID" fix
# button: "Use version vectors" set stamps vector
# digest: 089fc67525d1bdf7 (world 3, lww 1)

scenario "Last write wins without a tie-breaker"
protocol lww with bug tie-by-arrival
nodes 2
seed 1
latency 200us
disk 100us
client c1 at n1
client c2 at n2

at 1ms c1 put x 1
at 1ms c2 put x 2
end 4ms

when request of c1 say "c1 and c2 write x at the same instant, at two replicas." "Both writes will get the same timestamp." # run: both 9713997139 a4b10a4b10
when drop say "On a tie, each replica keeps the write that it got first." "n1 keeps x=1 and n2 keeps x=2. They have received the same writes, yet they disagree." # point: n1.1-at-n1 n2.1-at-n2 # run: buggy 9713997139
when drop say "The timestamps are equal, so the replica ID breaks the tie." "Both replicas apply the same rule, and both end up with x=2." # run: fixed a4b10a4b10

expect n1 x 1
expect n2 x 2
expect violated same updates same value
