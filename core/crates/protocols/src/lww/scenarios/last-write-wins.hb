# chapter: Physical clocks
# position: 415
# summary: Replicas agree on a value by keeping the write with the highest timestamp.
# keywords: last write wins, LWW, LWW register, conflict resolution, timestamp, convergence, multi-leader replication
# button: "Set n3's clock back 5 s" step n3 by -5s
# button: "Use version vectors" set stamps vector
# digest: 369eccc6c3d73891 (world 3, lww 1)

scenario "Last write wins"
protocol lww
nodes 3
seed 1
latency 200us
disk 100us
client c1 at n1
client c2 at n3
client c3 at n2

at 1ms c1 put x 1
at 3ms c2 put x 2
at 4ms c3 get x
end 5ms

when write of n1 say "n1 accepts x=1 and gives it the timestamp 1.2 ms." "Any replica can accept a write. It takes the timestamp from its own wall clock, and sends the write to the others." # point: n1.1-at-n1 # run: this 2184444492
when write of n3 say "n3 accepts x=2 and gives it the timestamp 3.2 ms." "That is higher than 1.2 ms, so x=2 replaces x=1." # point: n3.1-at-n3 # run: this 218443b4a9
when take of n1 say "n1 and n2 receive x=2 and keep it too." "Every replica keeps the highest timestamp, so they all end up with the same value, in whatever order the writes arrive." # run: this 218443b4a9
when answer of c3 say "c3 reads x=2, the latest write." "The highest timestamp belongs to the latest write here only because the replicas' clocks agree." # run: this 2184421844

expect n1 x 2
expect n2 x 2
expect n3 x 2
expect a later write is not dropped
