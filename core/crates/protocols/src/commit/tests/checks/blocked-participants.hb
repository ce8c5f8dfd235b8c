# The coordinator of two-phase commit crashes after the votes, and the participants stay in doubt.
protocol commit
nodes 3
latency 30ms
disk 10ms
set check-blocking on
client c1
at 20ms c1 transfer alice bob 100
when prepare of n3: crash n1
end 5s

expect violated no participant stays in doubt
