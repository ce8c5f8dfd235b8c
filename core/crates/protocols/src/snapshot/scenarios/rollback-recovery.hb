# chapter: Global snapshots
# position: 864
# summary: After a crash, all branches roll back to a coordinated checkpoint and replay the money that was in flight.
# keywords: rollback recovery, coordinated checkpointing, checkpoint, recovery line, in-flight message, Chandy-Lamport
# digest: bb09fde4fad9c254 (world 3, snapshot 1)
# button: "Crash n2" crash n2
# button: "Take a checkpoint" tell n1 checkpoint
# button: "Roll back" tell n1 rollback

scenario "Rolling back to a checkpoint"
protocol snapshot
nodes 3
latency 30ms
disk 2ms

at 0s tell n1 checkpoint
at 15ms tell n2 transfer n1 10
at 130ms tell n3 transfer n2 40
at 190ms crash n3
at 240ms restart n3
end 420ms

when checkpoint say "n1 starts a checkpoint of the whole bank." "A coordinated checkpoint is a Chandy-Lamport snapshot that every branch saves to its disk." # run: this 05548faee4
when finished say "Every branch has saved its part of the checkpoint." "n1's part includes $10 that was in flight from n2. Together, the parts hold all $300." # point: disk-n1 # run: this 05548a33d8
when receive of n2 say "After the checkpoint, n2 receives ${value} from n3." "No checkpoint includes this transfer." # run: this 05548bd9bc
when crash say "n3 crashes and loses its balance." "Its checkpoint says $100. If only n3 went back to that, the $40 would exist twice." # point: disk-n3 # run: this 055487bcf3
when rollback of n3 say "n3 restarts and asks everyone to roll back." "Each branch stops, and tells the others which checkpoints it has." # run: this 0554805548
when replay say "n1 restores $100 and replays the ${value} that was in flight." "n2's checkpoint has already sent that money, so n2 will not send it again." # point: disk-n1 # run: this 0554805548
at 330ms say "All branches are back at the checkpoint, with $300 in all." "The $40 transfer is undone at both ends. A crash costs the work since the last checkpoint." # run: this 0554805548

expect n1 balance 110
expect n2 balance 90
expect n3 balance 100
expect no money is made or lost
