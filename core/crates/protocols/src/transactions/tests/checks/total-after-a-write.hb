# A plain write changes what the sum must be. Two transfers then lose an update, and money appears.
protocol transactions
nodes 1
latency 10ms
set control read-committed
client c1
client c2
at 0ms c1 write x 500
at 200ms c1 transfer x y 30
at 200ms c2 transfer x y 50
end 1s

expect violated transfers keep the total
expect violated no lost updates
