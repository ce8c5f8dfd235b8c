# Hedges need tokens just as retries do. These calls are hedged, and never retried.
protocol retries with bug no-budget
nodes 1
latency 1ms
set attempts 2
set hedge-after 10ms
client c1
at 0s crash n1
end 2s
expect violated retries stay within the budget
