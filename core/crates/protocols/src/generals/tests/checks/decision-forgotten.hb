# n1 attacks at dawn and forgets that in a crash. n2 wakes up later and stays, so n1 was alone.
protocol two-generals
nodes 2
latency 10ms
set acknowledgements 2
drop n1->n2 acknowledgement #1
at 900ms pause n2 for 500ms
at 1100ms crash n1
at 1200ms restart n1
end 2s
expect violated both attack or neither
