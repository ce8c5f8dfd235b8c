# chapter: Quorums and replication
# position: 1450
# summary: A read notices that one replica has missed a write, and sends it the newer value.
# keywords: read repair, Dynamo, leaderless replication, coordinator, preference list, stale replica, eventual consistency, Cassandra, Riak
# figure: ring
# button: "Turn read repair off" set read-repair off
# digest: 535e8a4ae2efc873 (world 3, dynamo 2)

scenario "Dynamo: read repair"
protocol dynamo
nodes 4
seed 1
latency 20ms..40ms
disk 1ms
set anti-entropy off
client c1 at n1

drop n1->n3 store #1
at 20ms c1 put x 1
at 400ms c1 get x
end 800ms

when put say "c1 writes x = 1. n1 sends it to x's three replicas." "Each key is stored on N = 3 of the servers. The replicas of x are n1, n2 and n3." # run: this c36ffd29df
when written say "n1 and n2 have stored the write, so it succeeds." "Two replicas are enough, as W = 2. The copy for n3 was lost, so n3 is now stale." # point: n3 # run: this c36ffd29df
when read say "c1 reads x. Two replies are enough to return 1." "n1 asked all three replicas, and it compares their replies when the last one has arrived." # run: this c36ffc36ff
when repair say "n1 sees that {to} is stale, and sends it x = 1." "This is read repair. The read had to fetch the versions anyway, so finding the stale replica costs nothing extra." # point: {to} # run: this c36ffc36ff
at 560ms say "All three replicas now have x = 1." "Read repair only helps keys that are read. A background process called anti-entropy normally covers the rest." # point: n3-values # run: this c36ffc36ff

expect c1 answer ok at 390ms
expect c1 answer 1
expect n3 x 1 at 560ms
expect linearizable
