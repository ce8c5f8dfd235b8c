# The bank's money is the sum of the opening balances, which need not be equal.
protocol snapshot
set n2 money 50
at 10ms tell n1 snapshot
end 1s
expect n1 total 250
expect no money is made or lost
