# n2's clock is behind, so its record includes a transfer that n1 sent after recording.
protocol snapshot with bug by-wall-clock
nodes 2
latency 20ms
at 50ms step n2 by -100ms
at 100ms tell n1 snapshot
at 210ms tell n1 transfer n2 10
end 1s

expect violated the cut is consistent
expect violated no money is made or lost
