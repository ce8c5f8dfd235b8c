# chapter: Global snapshots
# position: 860
# summary: Recording at an agreed time of day gives an inconsistent snapshot when the clocks are skewed.
# keywords: distributed snapshot, clock skew, inconsistent cut, wall clock, global state
# digest: a7a5c4f325622e9b (world 3, snapshot 1)
# button: "Use markers" fix
# button: "Remove the clock skew" remove at 50ms step

scenario "A snapshot by the wall clock"
protocol snapshot with bug by-wall-clock
nodes 3
seed 1
latency 30ms

at 50ms step n2 by -100ms
at 100ms tell n1 snapshot
at 210ms tell n1 transfer n2 10
end 500ms

when step say "n2's clock is 100 ms behind the others." "None of the branches knows about this clock skew." # point: n2 # run: both 3b29b17a10 a164087ce7
when snapshot say "n1 tells every branch to record at 10:00:00.200." "There are no markers. Each branch will go by its own wall clock." # run: buggy 3b29b39ad6
when record of n1 say "n1's clock reaches that time, and n1 records ${value}." "n2's clock shows only 10:00:00.100." # run: buggy 3b29b39ad6
when transfer say "n1 then sends ${value} to n2." "For n1, this transfer comes after the snapshot." # run: buggy 3b29b3b29b
when receive say "The money reaches n2, which has not recorded yet." "For n2, the same transfer comes before the snapshot." # run: buggy 3b29b3b29b
when record of n2 say "n2's clock reaches the agreed time, and n2 records ${value}." "The $10 is counted in both accounts. With clock skew, a time of day does not define a consistent cut." # point: account-n2 # run: buggy 3b29b3b29b
when snapshot say "n1 records its balance and sends a marker on each channel." "The markers define the snapshot, so the clocks do not matter." # run: fixed a1640c8547
when record of n2 say "The marker reaches n2, which records ${value}." "n2 does not look at its clock." # run: fixed a1640c8547
when transfer say "n1 sends ${value} to n2 after both have recorded." "For both branches, this transfer comes after the snapshot." # run: fixed a1640a1640
at 300ms say "The snapshot shows $300, exactly what the bank has." "Markers give a consistent cut, however wrong the clocks are." # point: total # run: fixed a1640a1640

expect n1 total 310
expect violated the cut is consistent
expect violated no money is made or lost
