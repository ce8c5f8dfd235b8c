# chapter: Clock uncertainty
# position: 530
# summary: A read at an old timestamp needs no locks and no waiting, and still sees a consistent snapshot.
# keywords: stale read, snapshot read, bounded staleness, MVCC, lock-free read, Spanner
# button: "Read the present instead" set staleness 0ms
# digest: bf79a6d48f497394 (world 3, commit-wait 1)

scenario "Snapshot reads in the past"
protocol commit-wait
nodes 3
seed 1
latency 500us
disk 100us
set uncertainty 4ms
set staleness 10ms
client c1
client c2

at 1ms c1 put x 1
at 11ms c1 put x 2
at 17ms c2 snapshot x y
end 24ms

when stamp again say "n1 stores a version of x with its timestamp." "Servers keep old versions, so that they can answer reads at any timestamp." # run: this d68b53c2d2
when choose say "c2 reads x and y at 11 ms, a timestamp in the past." "c2 accepts data that is 10 ms older than a normal read would return." # point: c2-read # run: this d68b5d68b5
when serve of n1 say "n1 answers at once." "That time has certainly passed, so no new write can change the result." # run: this d68b5d68b5
when answer of c2 say "c2 sees x=1, the version that was current at 11 ms." "x=2 has a later timestamp, so the read ignores it. The result may be stale, but it is a consistent snapshot." # point: c2-read x=1 # run: this d68b5d68b5

expect c2 took 1.000ms
expect c2 stamp 11.000ms
expect c2 x 1
expect c2 y nothing
expect n1 x 2
expect timestamps follow real time
