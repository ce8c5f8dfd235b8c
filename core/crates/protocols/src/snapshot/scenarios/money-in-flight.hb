# chapter: Global snapshots
# position: 830
# summary: Markers record a consistent global state of a bank, including money in flight, while transfers continue.
# keywords: Chandy-Lamport, distributed snapshot, consistent snapshot, consistent cut, marker, global state, channel state, checkpoint
# digest: 162137b970cbf227 (world 3, snapshot 1)
# button: "Ignore the channels" bug forget-channels
# button: "Send $25 from n1 to n3" tell n1 transfer n3 25
# button: "Take another snapshot" tell n2 snapshot

scenario "Chandy-Lamport snapshots"
protocol snapshot
nodes 3
seed 1
latency 30ms

at 100ms tell n2 transfer n1 10
at 110ms tell n1 snapshot
at 115ms tell n3 transfer n2 20
end 400ms

when transfer of n2 say "n2 sends ${value} to n1." "Each branch started with $100. While this money is in flight, it is in neither account." # run: this 55db142a78
when snapshot say "n1 starts a snapshot: it records $100 and sends markers." "A marker on a channel separates the messages sent before the snapshot from those sent after it." # point: account-n1 # run: this 55db18cf31
when transfer of n3 say "n3 sends ${value} to n2." "The bank keeps working during the snapshot. No marker has reached n3 yet." # run: this 55db155db1
when receive of n1 say "The $10 reaches n1, which records it as in flight." "It arrived after n1 recorded its balance but before n2's marker, so it belongs to the state of that channel." # point: recorded-n2-to-n1 # run: this 55db155db1
when record of n2 say "n2 gets its first marker, records ${value}, and sends markers." "n3 does the same. Each then records what arrives on its other channel until a marker arrives there too." # point: account-n2 # run: this 55db155db1
when complete of n1 say "Markers have arrived on both of n1's incoming channels." "Nothing that was sent before the snapshot can still arrive, so n1's part is complete." # run: this 55db155db1
when total say "The snapshot adds up to ${value}, exactly what the bank has." "The accounts hold $100, $90 and $80, and $10 and $20 are in flight. Nothing is missing or counted twice." # point: total # run: this 55db155db1

expect n1 recorded 100 and 10
expect n2 recorded 90 and 20
expect n3 recorded 80
expect n1 total 300
expect the cut is consistent
expect no money is made or lost
