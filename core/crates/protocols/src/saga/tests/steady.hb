# Two clients keep ordering, and the orders that are too expensive are compensated.
protocol saga
nodes 4
latency 5ms
set stock 1000000
set funds 1000000
client c1 every 100ms order or order 2000000
client c2 every 100ms order
end 120s
