# chapter: Global snapshots
# position: 867
# summary: When branches take checkpoints independently, one rollback can force another, all the way back to the start.
# keywords: domino effect, uncoordinated checkpointing, independent checkpointing, orphan message, rollback propagation, recovery line
# digest: a33b32aec9fa72b9 (world 3, snapshot 1)
# button: "Coordinate the checkpoints" fix

scenario "The domino effect"
protocol snapshot with bug checkpoints-alone
nodes 2
latency 20ms
disk 2ms

at 0s tell n1 checkpoint
at 20ms tell n1 transfer n2 10
at 70ms tell n2 checkpoint
at 90ms tell n2 transfer n1 20
at 140ms tell n1 checkpoint
at 160ms tell n1 transfer n2 30
at 210ms tell n2 checkpoint
at 280ms crash n1
at 310ms restart n1
end 440ms

when checkpoint of n2 say "n2 takes a checkpoint without telling n1." "It includes $10 that n1 sent after its own checkpoint, so the two do not form a consistent cut." # point: disk-n2 # run: buggy 6f2723bce7
when checkpoint of n2 say "n2 starts a checkpoint, and its marker brings n1 in." "Both branches save a part, and the two parts form a consistent cut." # run: fixed 8dc82553dc
when crash say "n1 crashes, and will have to go back to a checkpoint." "Whatever n1 sent after that checkpoint is undone, so n2 must not keep it." # run: both 6f2721426a 8dc8292c07
when rollback of n1 say "Going back to checkpoint 3 undoes n1's send of $30." "That makes it an orphan message in checkpoint 4. Checkpoint 2 in turn undoes the $20 in checkpoint 3, and so on." # run: buggy 6f2726f272
at 390ms say "Both branches are back at $100, where they began." "They took four checkpoints, yet all three transfers are lost. This is the domino effect." # point: disk-n1 disk-n2 # run: buggy 6f2726f272
when recovered of n1 say "Both branches restore the latest checkpoint." "All three transfers survive. A coordinated checkpoint is always consistent, so the rollback stops there." # run: fixed 8dc828dc82

expect n1 balance 100
expect n2 balance 100
expect no money is made or lost
expect violated rollbacks keep finished checkpoints
