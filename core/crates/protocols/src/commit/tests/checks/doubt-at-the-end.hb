# The limit of 3 s passes after the participants' last step, so only the end of the run shows it.
protocol commit
nodes 3
latency 30ms
disk 10ms
set check-blocking on
client c1
at 20ms c1 transfer alice bob 100
when prepare of n3: crash n1
at 2900ms cut n2->n3
at 2900ms cut n3->n2
end 3100ms

expect violated no participant stays in doubt
