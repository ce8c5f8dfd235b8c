# chapter: Global snapshots
# position: 850
# summary: How a cut comes about in which something arrives that was never sent.
# keywords: Chandy-Lamport, marker, inconsistent cut, distributed snapshot
# digest: 3840768f87c1f491 (world 3, snapshot 1)

scenario "The marker comes second"
protocol snapshot with bug marker-late
nodes 2
seed 1
latency 30ms

at 100ms tell n1 snapshot
at 110ms tell n1 transfer n2 10
end 400ms

when record of n1 say "n1 records {value}. Its marker it means to send in a moment." # run: buggy 7a6374a631
when transfer say "First it sends {value} to n2." # run: buggy 7a6377a637
when record of n2 say "The marker comes after the money: n2 records {value}." # run: buggy 7a6377a637
when total say "The snapshot shows {value} of 200." "The 10 are counted twice: received before the cut, sent after it. No such state can ever be." # run: buggy 7a6377a637
when record of n1 say "n1 records {value} and sends its marker at once." # run: fixed 88ffb92b80
when transfer say "n1 sends {value} to n2, behind the marker." # run: fixed 88ffb88ffb
when record of n2 say "The marker arrives before the money, and n2 records {value}." # run: fixed 88ffb88ffb
when total say "The snapshot shows {value} of 200." "The transfer is neither sent nor received in the snapshot, so it is counted once." # run: fixed 88ffb88ffb

expect n1 total 210
expect violated the cut is consistent
expect violated no money is made or lost
