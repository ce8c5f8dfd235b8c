# chapter: Raft: reads
# position: 1057
# summary: While its lease lasts, a leader answers reads without contacting any other server.
# keywords: Raft, leader lease, lease read, linearizable read, linearizability, clock drift, read-only query
# button: "Read with ReadIndex" set reads index
# digest: ee4e33e790dc0066 (world 3, raft 2)

scenario "Linearizable reads with a leader lease"
protocol raft
nodes 3
seed 1
latency 20ms..40ms
set reads lease
set election-timeout 400ms..600ms
client c1 at n1
client c2 at n1

at 20ms timeout n1
at 250ms c1 put x 1
at 500ms c2 get x
end 800ms

when leader say "{node} leads term {term}, and its heartbeats maintain a lease." "A follower that has heard from the leader refuses to vote for the next 400 ms, which is the minimum election timeout." # point: {node} # run: this 4b0947ce80
when answer of c1 say "c1's write of x = 1 is committed." "To be linearizable, any read that starts from now on must return this value or a newer one." # run: this 4b094550fa
when read say "{node} holds the lease, so it answers c2's read at once." "A majority replied to a heartbeat less than 400 ms ago, so no other leader can have been elected." # point: {node} # run: this 4b0944b094
when answer of c2 say "c2 reads x = {value} after a single round trip to the leader." "The price is an assumption about time: if n1's clock runs too slowly, it will trust a lease that has expired." # run: this 4b0944b094

expect answered 2 at 580ms
expect n1 log 1 1
expect linearizable
