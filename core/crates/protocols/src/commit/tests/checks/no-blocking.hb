# The coordinator of three-phase commit crashes after the votes, which leaves nobody in doubt.
protocol commit
nodes 3
latency 30ms
disk 10ms
set variant three-phase
set check-blocking on
client c1
at 20ms c1 transfer alice bob 100
when prepare of n3: crash n1
end 5s

expect no participant stays in doubt
