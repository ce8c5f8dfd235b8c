# n1 loses the clock that it had stored, after it has sent a timestamp to n2.
protocol clocks
nodes 2
set storage on
at 10ms tell n1 send n2
at 100ms wipe n1
at 200ms restart n1
end 1s
expect violated causes have smaller timestamps
