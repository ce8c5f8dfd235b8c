# Two clients keep transferring money and reading balances under two-phase commit.
protocol commit
nodes 4
latency 5ms
set balance 1000000
client c1 every 100ms transfer alice bob or read bob
client c2 every 100ms transfer bob carol or read alice
end 120s
