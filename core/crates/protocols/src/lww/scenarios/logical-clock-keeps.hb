# chapter: Physical clocks
# position: 430
# summary: A hybrid logical clock makes a write beat every write that its client has seen, despite clock skew.
# keywords: hybrid logical clock, HLC, last write wins, causality, clock skew
# button: "Use wall clocks" set stamps wall
# button: "Use Lamport clocks" set stamps lamport
# digest: 1d878e98378facee (world 3, lww 1)

scenario "Last write wins with hybrid logical clocks"
protocol lww
nodes 3
seed 1
latency 200us
disk 100us
set stamps hlc
client c1 at n1
client c2 at n3
client c3 at n2

at 500us step n1 by 3ms
at 1ms c1 put x 1
at 2ms c2 get x
at 3ms c2 put x 2
at 4ms c3 get x
end 5ms

when step say "n1's wall clock is 3 ms ahead of the others." "The replicas use hybrid logical clocks. A timestamp is the highest wall-clock time that a replica has seen, plus a counter." # run: this c943fa512d
when write of n1 say "n1 accepts x=1, with a timestamp of 4.2 ms." "The true time is 1.2 ms. When n2 and n3 receive the write, their hybrid clocks advance to 4.2 ms too." # point: n1.1-at-n1 # run: this c943f6e38d
when answer of c2 say "c2 reads x=1 from n3, and is about to write x=2." "Clients also remember the highest timestamp that they have seen, and send it with each request." # run: this c943fd0a4a
when write of n3 say "n3 gives x=2 the time 4.2 ms with a higher counter." "n3's wall clock shows only 3.2 ms, so n3 keeps the highest time that it has seen and increments the counter." # point: n3.1-at-n3 # run: this c943f96db1
when answer of c3 say "c3 reads x=2, so the later write has survived." "If one write happened before another, it has the smaller hybrid timestamp, whatever the wall clocks show." # run: this c943fc943f

expect n1 x 2
expect n2 x 2
expect n3 x 2
