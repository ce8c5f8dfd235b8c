# chapter: Consistency models
# position: 3020
# summary: Staying with one replica gives monotonic reads only until that replica fails.
# keywords: sticky session, session affinity, monotonic reads, replication lag, session token, replica failure
# digest: 215b3daf51efb7bb (world 3, replicas 1)
# button: "Send a token to n3" fix
# button: "Keep n2 running" remove at 700ms crash

scenario "Sticky sessions: the replica fails"
protocol replicas with bug sticky-only
nodes 3
seed 1
latency 30ms
disk 1ms
set routing sticky
set client-timeout 300ms
client c1
client c2 at n2

at 100ms c1 put score 1
at 300ms latency n1->n3 800ms
at 350ms c1 put score 2
at 550ms c2 get score
at 700ms crash n2
at 750ms c2 get score
end 1400ms

when answer of c2 say "c2 reads the score 2 from n2. n3 still has the score 1." "c2 sends all its reads to n2. One replica only moves forward, so a sticky session seems to need no token." # run: both 9b40ffdeb8 461dab018c
when crash say "n2 crashes." "c2's next read will time out, and c2 will have to move to another replica." # run: both 9b40f4edca 461dab2e3e
at 1111ms say "c2 moves to n3, which returns the older score 1." "Nothing told n3 what c2 had seen. Stickiness gives monotonic reads only while the replica stays up." # point: c2-answer-2 # run: buggy 9b40f9b40f
when wait say "c2 moves to n3, and sends token 2 with its read." "The token records what c2 saw on n2. n3 is behind it, so the read waits." # run: fixed 461da461da
when read of n3 say "n3 catches up and returns 2." "A token carries the guarantee from one replica to the next." # run: fixed 461da461da

expect answered 4
expect violated reads never go back in time
expect violated reads respect causality
expect violated one order explains all reads
expect violated linearizable
