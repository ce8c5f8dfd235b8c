# chapter: Quorums and replication
# position: 1405
# summary: A write waits for two of three replicas and a read asks two, so the read always finds the write.
# keywords: quorum, R+W>N, R + W > N, read quorum, write quorum, quorum intersection, strict quorum, leaderless replication, Dynamo, tunable consistency, replication factor
# button: "Read from one replica" set r 1
# button: "Crash n2" crash n2
# digest: 96bd05940e46514d (world 3, dynamo 2)

scenario "Read and write quorums"
protocol dynamo
nodes 3
seed 1
latency 20ms..40ms
disk 1ms
set quorum as-set
set r 2
set w 2
set read-repair off
set anti-entropy off
client c1 at n1
client c2 at n3

drop n1->n3 store #2
at 20ms c1 put x 0
at 300ms c1 put x 1
at 600ms c2 get x
end 1s

when put say "c1 writes x = 0. n1 sends it to all N = 3 replicas." "There is no leader. Any server can coordinate a request, and the write succeeds once W = 2 replicas have stored it." # run: this 3a98ce2170
at 330ms say "c1 now writes x = 1, and the copy for n3 will be lost." "n1 does not need all three replicas, so one lost message or one crashed server does not hold up the write." # run: this 3a98cb375b
at 430ms say "n1 and n2 have stored x = 1, so the write succeeds." "These two replicas are the write quorum. n3 still has the old value, 0." # point: c1-n1 c1-n2 # run: this 3a98cb375b
at 645ms say "c2 reads through n3, the replica that missed the write." ask "A read waits for R = 2 replicas. Can this one return the old value, 0?" "Yes" "No" # run: this 3a98c3a98c
when answer of c2 say "The read finds both 0 and 1, and returns the newer: 1." "R + W = 4 is more than N = 3, so every read quorum shares at least one replica with every write quorum." bears out "No" # point: c2-result # run: this 3a98c3a98c

expect answered 2 at 430ms
expect n3 x 0 at 600ms
expect c2 answer 1
expect reads see acknowledged writes
expect linearizable
