# chapter: Clock uncertainty
# position: 530
# summary: How a read at an old timestamp needs no lock and no wait, and still sees one moment.
# keywords: stale read, snapshot read, MVCC, lock-free read
# digest: bf79a6d48f497394 (world 3, commit-wait 1)

scenario "The past is quick to read"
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

when stamp again say "{node} gives c1's write {index} µs." # run: this d68b53c2d2
when choose say "c2 does not want the present. It reads as of {index} µs, 10 ms earlier." # run: this d68b5d68b5
when serve of n1 say "For n1 that is long past: it answers after {value} µs." "No write can get such a timestamp any more. Nothing waits, nothing is locked." # run: this d68b5d68b5
when answer of c2 say "c2: {value}" "x = 2 is younger than what it asked for, and not even done. What it sees is how things were then." # run: this d68b5d68b5

expect c2 took 1.000ms
expect c2 stamp 11.000ms
expect c2 x 1
expect c2 y nothing
expect n1 x 2
expect timestamps follow real time
