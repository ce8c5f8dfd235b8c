# chapter: Global snapshots
# position: 850
# summary: If a transfer gets ahead of the marker, the snapshot shows money that was received but never sent.
# keywords: Chandy-Lamport, marker, inconsistent cut, orphan message, distributed snapshot
# digest: 3840768f87c1f491 (world 3, snapshot 1)
# button: "Send the marker first" fix

scenario "A snapshot marker that is sent too late"
protocol snapshot with bug marker-late
nodes 2
seed 1
latency 30ms

at 100ms tell n1 snapshot
at 110ms tell n1 transfer n2 10
end 400ms

when record of n1 say "n1 records ${value}, but does not send its marker yet." "The marker must go out before any other message on the channel." # run: buggy 7a6374a631
when transfer say "n1 sends ${value} to n2, ahead of the marker." "n1's recorded balance still includes this money." # point: n1-to-n2 # run: buggy 7a6377a637
when record of n2 say "The marker arrives after the money, so n2 records ${value}." "The snapshot includes the transfer's receipt but not its send. This is an inconsistent cut." # point: account-n2 # run: buggy 7a6377a637
when total say "The snapshot shows ${value}, but the bank has only $200." "The $10 is counted in both accounts. No run of the bank could ever reach this state." # point: total # run: buggy 7a6377a637
when record of n1 say "n1 records ${value} and sends its marker at once." "Everything that n1 sends from now on comes after the snapshot." # run: fixed 88ffb92b80
when transfer say "n1 sends ${value} to n2, behind the marker." "The channel is FIFO, so the money cannot overtake the marker." # run: fixed 88ffb88ffb
when record of n2 say "The marker arrives before the money, and n2 records ${value}." "The transfer is neither sent nor received in the snapshot." # run: fixed 88ffb88ffb
when total say "The snapshot shows ${value}, exactly what the bank has." "The $10 is counted once, in n1's account." # point: total # run: fixed 88ffb88ffb

expect n1 total 210
expect violated the cut is consistent
expect violated no money is made or lost
