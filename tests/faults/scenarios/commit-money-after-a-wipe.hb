# Alice's server loses its disk after a committed transfer. The client then reads 1,000 and 1,010.
protocol commit
client c1
at 1s c1 transfer alice bob
at 5s wipe n2
at 6s restart n2
at 7s c1 read alice
at 8s c1 read bob
end 9s
expect violated no money is made or lost
expect violated reads see committed transfers
