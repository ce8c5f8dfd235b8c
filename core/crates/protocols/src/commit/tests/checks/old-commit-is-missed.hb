# bob never hears of a commit. A read misses it after about 200 other transactions.
protocol commit with bug read-past-lock
nodes 4
latency 2ms
disk 500us
client c1
client c2 every 30ms transfer alice carol 1
at 0s cut n1->n3 commit
at 0s cut n2->n3
at 0s c1 transfer alice bob 100
at 6s c1 read bob
end 6100ms

expect violated reads see committed transfers
