# n1 starts an election at the very beginning, and wins before the answer of n2 can arrive.
protocol bully with bug timeout-too-short
nodes 2
latency 30ms
at 0s timeout n1
end 1s
expect violated the highest reachable node wins
