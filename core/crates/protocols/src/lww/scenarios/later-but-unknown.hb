# chapter: Physical clocks
# position: 440
# summary: A later write can still lose if its replica has not heard of the earlier ones.
# keywords: Lamport clock, last write wins, real-time order, causality, concurrent writes, network partition
# button: "Use version vectors" set stamps vector
# button: "Use wall clocks" set stamps wall
# digest: 808f987fcab86102 (world 3, lww 1)

scenario "Last write wins with Lamport clocks"
protocol lww
nodes 2
seed 1
latency 200us
disk 100us
set stamps lamport
set anti-entropy 3ms
client c1 at n1
client c2 at n2

at 400us cut n1--n2
at 500us c1 put x 1
at 1.5ms c1 put x 2
at 3.5ms c2 put x 3
at 4.5ms heal
end 8ms

when cut say "A partition separates n1 from n2." "Both replicas keep accepting writes, and timestamp them with Lamport clocks." # run: this b53d3e6733
at 2ms say "c1 has written x=1 and x=2 at n1." "The writes have the timestamps 1 and 2. n2 has heard of neither, so its clock is still 0." # run: this b53d3d0e71
when write of n2 say "Later, n2 accepts x=3 from c2 and gives it timestamp 1." "No message links this write to c1's writes. They are concurrent, even though c1 finished first in real time." # point: n2.1-at-n2 # run: this b53d3cdc60
when drop say "After the partition heals, x=2 wins and x=3 is dropped." "Timestamp 2 beats timestamp 1. Of two concurrent writes, last write wins always discards one." # run: this b53d3b53d3

expect n1 x 2
expect n2 x 2
expect violated a later write is not dropped
