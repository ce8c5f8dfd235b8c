# chapter: Physical clocks
# position: 490
# summary: With version vectors, a write may replace only the values that its client has seen.
# keywords: version vector, siblings, lost update, causal context, blind write
# button: "Keep both as siblings" fix
# digest: 112a3bee884c90a3 (world 3, lww 1)

scenario "Overwriting a value that was never read"
protocol lww with bug replace-everything
nodes 2
seed 1
latency 200us
disk 100us
set stamps vector
client c1 at n1
client c2 at n2

at 1ms c1 put x 1
at 2ms c2 put x 2
end 4ms

when take of n2 say "n2 receives c1's write, x=1, from n1." "c2 has not read x, so it does not know about this value." # point: n1.1-at-n2 # run: both fc0ed47a72 eca8816826
when write of n2 say "c2 writes x=2, and n2 discards x=1." "This is a lost update. c1's write was acknowledged, and c2 never meant to replace it." # point: n1.1-at-n2 # run: buggy fc0edfc0ed
when beside of n2 say "c2 writes x=2, and n2 keeps both values as siblings." "c2's version vector does not include c1's write, so the two writes are concurrent." # point: n1.1-at-n2 # run: fixed eca88eca88

expect n2 x 2
expect violated unseen writes are not overwritten
