# The order is completed and paid. Then the inventory loses its disk, and the sold item is in stock again.
protocol saga
client c1
at 1s c1 order
at 5s wipe n2
at 6s restart n2
end 9s
expect n2 stock 99 at 4s
expect n2 stock 100
expect violated stock and money add up
