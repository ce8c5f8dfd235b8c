# n1 resumes long after n2 has crashed, and takes the heartbeats in its inbox for signs of life.
protocol detector
nodes 3
latency 10ms
at 500ms pause n1 for 2s
at 1s crash n2
end 3s
expect violated no live node is suspected
expect violated every crashed node is suspected
