# chapter: Global snapshots
# position: 840
# summary: A snapshot that records only the processes misses the messages in flight.
# keywords: Chandy-Lamport, distributed snapshot, channel state, in-flight message, global state
# digest: 157dad042e388317 (world 3, snapshot 1)
# button: "Record the channels" fix

scenario "A snapshot without channel state"
protocol snapshot with bug forget-channels
nodes 3
seed 1
latency 30ms

at 100ms tell n2 transfer n1 10
at 110ms tell n1 snapshot
end 400ms

when transfer say "n2 sends ${value} to n1." "Each of the three branches started with $100." # run: both 2aafa0878b 8cf3142a78
when snapshot say "n1 records its balance of $100 and sends markers." "The transfer is still in flight, and n2 will record only $90." # run: both 2aafa2aafa 8cf318cf31
when receive say "The ${value} arrives, but n1 does not add it to the snapshot." "It left n2 before n2 recorded, and reached n1 after n1 recorded, so neither balance includes it." # point: channels # run: buggy 2aafa2aafa
when total say "The snapshot shows only ${value} of the bank's $300." "A global state consists of the channels as well as the processes." # point: total # run: buggy 2aafa2aafa
when receive say "The ${value} arrives, and n1 records it as in flight." "It came before n2's marker, so it belongs to the state of that channel." # point: channels # run: fixed 8cf318cf31
when total say "The snapshot shows the full ${value}." "It includes the money in the channels as well as the balances." # point: total # run: fixed 8cf318cf31

expect n1 total 290
expect violated the recorded state really existed
expect violated no money is made or lost
