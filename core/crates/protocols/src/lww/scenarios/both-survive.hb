# chapter: Physical clocks
# position: 450
# summary: Version vectors detect concurrent writes, so that replicas can keep both for a client to merge.
# keywords: version vector, dotted version vector, siblings, concurrent writes, write conflict, conflict resolution, multi-value register, Riak
# button: "Use last write wins" set stamps wall
# button: "Let c3 read x" c3 get x
# digest: d4f241811c1070a4 (world 3, lww 1)

scenario "Version vectors and siblings"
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

when request of c1 say "c1 and c2 write x at the same time, at different replicas." "Neither client has seen the other's write, so neither write should replace the other." # run: this 31ef200bf8
when beside of n2 say "n2 receives both writes and keeps them as siblings." "Their version vectors are [1,0,0] and [0,0,1]. Each is larger in one entry, so the writes are concurrent." # point: n1.1-at-n2 n3.1-at-n2 # run: this 31ef200bf8
when answer of c3 say "c3 reads both values, with the version vector [1,0,1]." "The database cannot know how to combine the siblings, so the application has to merge them." # run: this 31ef2e4ca4
when write of n2 say "c3 writes x=3, which replaces both siblings." "The write carries the vector [1,0,1], which shows that c3 has seen both of them." # point: n2.1-at-n2 # run: this 31ef231ef2

expect n1 x 3
expect n2 x 3
expect n3 x 3
