# The transfer overtakes the marker.
protocol snapshot with bug overtaking
nodes 2
latency 20ms
delay n1->n2 marker #1 by 100ms
at 100ms tell n1 snapshot
at 105ms tell n1 transfer n2 10
end 1s

expect violated the cut is consistent
expect violated no money is made or lost
