# chapter: Time
# position: 450
# summary: How version vectors keep both of two writes that do not know of each other.
# keywords: version vector, siblings, concurrent writes, conflict resolution
# digest: d4f241811c1070a4 (world 3, lww 1)

scenario "Both survive"
protocol lww
nodes 3
seed 1
latency 200us
disk 100us
set stamps vector
client c1 at n1
client c2 at n3
client c3 at n2

at 1ms c1 put x 1
at 1ms c2 put x 2
at 2ms c3 get x
at 3ms c3 put x 3
end 5ms

when request of c1 say "c1 and c2 write x at the same time, at different replicas." "Neither knows of the other: whichever were kept, the other would be lost." # run: this 31ef200bf8
when beside of n2 say "n2 has both writes. Neither has seen the other: both stay." "Siblings. By version vectors, not by any clock." # run: this 31ef200bf8
when answer of c3 say "c3 reads both: {value}. What they mean together only c3 can decide." # run: this 31ef2e4ca4
when write of n2 say "It writes 3, knowing both. That replaces them everywhere." # run: this 31ef231ef2

expect n1 x 3
expect n2 x 3
expect n3 x 3
