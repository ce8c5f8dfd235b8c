# chapter: Global snapshots
# position: 860
# summary: Why clocks do not make a snapshot.
# keywords: distributed snapshot, clock skew, inconsistent cut, wall clock
# digest: a7a5c4f325622e9b (world 3, snapshot 1)

scenario "Everybody at noon"
protocol snapshot with bug by-wall-clock
nodes 3
seed 1
latency 30ms

at 50ms step n2 by -100ms
at 100ms tell n1 snapshot
at 210ms tell n1 transfer n2 10
end 500ms

when step say "n2's clock is a tenth of a second behind. Nobody knows." # run: both 3b29b17a10 a164087ce7
when snapshot say "n1 appoints a time: everybody records when its clock shows it." # run: buggy 3b29b39ad6
when record of n1 say "By n1's clock it is time: n1 records {value}." # run: buggy 3b29b39ad6
when transfer say "Then n1 sends {value} to n2." # run: buggy 3b29b3b29b
when receive say "They arrive. By n2's clock it is not time yet." # run: buggy 3b29b3b29b
when record of n2 say "Now n2 records: {value}." "The 10 stand in both accounts: a time of day is no cut." # run: buggy 3b29b3b29b
when snapshot say "n1 records its balance and sends a marker on each channel." "The markers define the snapshot, so the clocks do not matter." # run: fixed a1640c8547
when record of n2 say "The marker reaches n2, which records {value}." # run: fixed a1640c8547
when transfer say "n1 sends {value} to n2 after both have recorded." # run: fixed a1640a1640
at 300ms say "The snapshot shows 300, exactly what the bank has." # run: fixed a1640a1640

expect n1 total 310
expect violated the cut is consistent
expect violated no money is made or lost
