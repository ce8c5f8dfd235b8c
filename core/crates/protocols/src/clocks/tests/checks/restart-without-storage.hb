# A clock in memory restarts from zero, so a later event of n1 gets a smaller timestamp.
protocol clocks
nodes 2
at 10ms tell n1 send n2
at 100ms crash n1
at 200ms restart n1
end 1s
expect violated causes have smaller timestamps
