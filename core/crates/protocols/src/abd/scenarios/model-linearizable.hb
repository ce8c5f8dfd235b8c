# chapter: Consistency models
# position: 3200
# summary: In a linearizable store, every read returns the latest completed write.
# keywords: consistency model, linearizability, linearizable, strong consistency, real-time order, ABD, hierarchy of consistency models
# digest: 8ab2866e2a23c159 (world 3, abd 1)
# button: "Crash one replica" crash n3
# button: "Crash two replicas" crash n2 n3

scenario "Consistency models: linearizable"
protocol abd
nodes 3
seed 1
latency 30ms
disk 1ms
client c1
client c2
client c3

at 200ms c1 put x 1
at 400ms c1 get x
at 450ms c2 get x
at 600ms c2 get x
at 900ms c3 put y 1
at 1050ms c1 put x 2
at 1250ms c3 get x
at 1300ms c1 get y
end 1900ms

when answer of c1 say "c1 writes x = 1 to a majority of the replicas." "Every operation of this store asks a majority, so it meets every operation that has completed before it." # run: this d89e7b81bb
at 730ms say "c1 reads its own write, and c2 reads it twice." "Once a write has completed, nobody can read an older value." # run: this d89e7f2e05
at 1180ms say "c3 has written y = 1, and c1 has written x = 2." "Each will now read the key that the other wrote." # run: this d89e7b0618
at 1430ms say "c3 reads x = 2, and c1 reads y = 1." "Every read returned the latest write, as a single copy would. That is linearizability, the strongest of these models." # point: c3-result c1-result # run: this d89e7d89e7

expect answered 8
expect linearizable
