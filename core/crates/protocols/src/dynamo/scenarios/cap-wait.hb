# chapter: Quorums and replication
# position: 1490
# summary: With a strict quorum, a client that cannot reach the key's replicas gets no answer.
# keywords: CAP theorem, CP, partition, network partition, partition tolerance, consistency, availability, strict quorum, Dynamo
# figure: ring
# button: "Use a sloppy quorum" set quorum sloppy
# button: "Heal the partition" heal
# digest: 4f0ad3d632e86329 (world 3, dynamo 2)

scenario "CAP: a strict quorum is unavailable"
protocol dynamo
nodes 5
seed 2
latency 20ms..40ms
disk 1ms
set quorum strict
client c1 at n1
client c2 at n4

at 100ms partition n1 n2 n3 c1 | n4 n5 c2
at 200ms c1 put x 1
at 400ms c2 put x 2
at 1s c1 get x
at 1100ms c2 get x
at 1700ms heal
at 2600ms c1 get x
at 2700ms c2 get x
end 3s

when partition say "A partition cuts c2, n4 and n5 off from the replicas of x." "x is stored on n1, n2 and n3. The quorum is strict, so every read and write needs two of those three." # run: this b28310e2c6
when written of n1 say "c1's write, x = 1, reaches two replicas and succeeds." "The side that has a quorum keeps working." # run: this b2831bc6b6
when put of n4 say "c2 writes x = 2 through n4, which reaches no replica." "With a strict quorum, n4 and n5 may not stand in for the replicas." # point: n4 # run: this b2831c1117
when give-up of c2 say "c2 times out without an answer." "In the terms of the CAP theorem, the store gives up availability on this side so that the sides do not diverge." # point: c2-result # run: this b2831c1117
when read of n1 say "c1 reads x = 1, the only acknowledged write." "c2 is about to try a read too, which will time out like its write." # run: this b28314a2b8
when heal say "The partition heals." "Only one side acknowledged a write, so there is no conflict to resolve." # run: this b2831092e5
when answer of c2 say "c2 can read again, and gets c1's value, {value}." "Its own write was never acknowledged. It is still on n4, which is not a replica of x, so no read finds it." # run: this b2831b2831

expect c1 answer ok at 390ms
expect c2 answer none at 1690ms
expect c1 answer 1 at 1690ms
expect answered 2 at 1690ms
expect n4 hints none at 1690ms
expect n3 x 1
expect n4 x 2
expect c1 answer 1
expect c2 answer 1
expect reads see acknowledged writes
expect linearizable
