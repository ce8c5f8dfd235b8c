# chapter: Quorums and replication
# position: 1350
# summary: Epoch numbers make the old primary step down after a partition, but the write that it acknowledged is lost.
# keywords: split brain, fencing, epoch, generation number, network partition, lost write, log truncation, primary-backup
# digest: 081c1f1d8a019869 (world 3, primary-backup 1)
# button: "Turn epochs off" set epochs off
# button: "Heal the network" heal

scenario "Ending split brain with epochs"
protocol primary-backup
nodes 3
seed 3
latency 20ms..40ms
set mode async
set epochs on
client c1 at n1
client c2 at n2

at 10ms timeout n1
at 500ms partition n1 c1 | n2 n3 c2
at 600ms c1 put x 1
at 1200ms c2 put y 2
at 1500ms heal
at 2s c1 get y
at 2200ms c2 get x
end 2800ms

when leader of n1 say "n1 is the primary. n2 and n3 keep copies of its log." "Each new primary takes a higher number, its epoch. n1 has epoch 1." # run: this 92c8c2820b
when partition say "A partition separates n1 and c1 from the others." "n1 keeps running, but its heartbeats no longer reach the backups." # run: this 92c8c23684
when answer of c1 say "n1 acknowledges c1's write, x = 1." "Replication is asynchronous, so n1 does not wait for the backups that it cannot reach." # run: this 92c8c095bf
when leader of n2 say "n2 times out and becomes the primary of epoch {term}." "n1 still acts as the primary of epoch 1, so this is split brain." # run: this 92c8c095bf
when answer of c2 say "n2 acknowledges c2's write, y = 2." "The logs have diverged: entry 1 is x = 1 on n1, but y = 2 on n2." # run: this 92c8ca35a1
when truncate of n1 say "The partition heals. n1 steps down and discards x = 1." "The higher epoch wins, so n1 becomes a backup and makes its log match n2's." # point: n1-discarded # run: this 92c8cd844c
at 2350ms say "c1 reads y = 2, but c2 finds no value for x." "Epochs end a split brain, but do not prevent it. To keep every acknowledged write, a primary must wait for a quorum." # run: this 92c8c92c8c

expect leader n1 at 400ms
expect n2 state primary at 1s
expect n1 state primary at 1s
expect n1 epoch 1 at 1s
expect n2 epoch 2 at 1s
expect leader n2
expect n1 state backup
expect n1 log 2 2 2
expect violated one primary at a time
expect violated acknowledged writes are not lost
expect violated linearizable
