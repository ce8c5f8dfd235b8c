# chapter: Quorums and replication
# position: 1415
# summary: A search over random seeds found this run, in which ordinary message delays make a quorum read go back in time.
# keywords: linearizability, linearizable, stale read, quorum, R+W>N, new-old inversion, monotonic reads, counterexample, shrinking
# button: "Read from all three" set r 3
# digest: c2d58da238cb1111 (world 3, dynamo 2)

scenario "A stale read without any fault"
protocol dynamo
seed 41
nodes 3
latency 10ms..200ms
latency c1->n1 1ms
latency c2->n2 1ms
latency n2->c2 1ms
client c1 at n1
client c2 at n2

at 200ms c2 get x
at 300ms c1 put x 3
at 360ms c2 get x
end 600ms

when request of c2 say "c2 starts to read x, which has no value yet." "Nothing fails in this run, but messages take between 10 and 200 ms. A search over random seeds found it." # run: this feb176af97
when put say "c1 writes x = 3, and n1 stores it first." "With N = 3 and R = W = 2, every read overlaps every completed write. This write is still in progress." # run: this feb17e3d44
when answer of c2 say "c2's read reaches n1 and returns the new value, {value}." "The other two replicas have not received the write yet. c2 now reads again." # point: n1 # run: this feb17e3d44
at 580ms say "c2's second read finds no value at all." "This time the quorum was n2 and n3. Reading a new value and then an older one is not linearizable." # point: c2-result # run: this feb17feb17

expect c2 answer 3 at 355ms
expect c1 answer none at 590ms
expect answered 2 at 590ms
expect c2 answer nothing
expect violated linearizable
