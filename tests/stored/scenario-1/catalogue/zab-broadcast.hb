# chapter: Zab and ZooKeeper
# position: 1325
# summary: Three servers elect a leader, agree on a new epoch and its history, and then broadcast writes in order.
# keywords: Zab, ZooKeeper, atomic broadcast, fast leader election, epoch, zxid, discovery, synchronisation, primary-backup
# digest: beafa9876f3cf576 (world 3, zab 1)

scenario "Zab: from election to broadcast"
protocol zab
nodes 3
seed 1
latency 20ms..40ms
client c1 at n3
client c2 at n1

at 500ms c1 put x 1
at 800ms c2 put y 2
end 1800ms

when vote say "{node} changes its vote to {to}." "Each server first votes for itself, then for the highest epoch, zxid and server number that it hears of." # run: this af70c31fc6
when elected say "{node} wins the election, but it cannot broadcast yet." "It is only a prospective leader. It first has to take over from any earlier leader." # run: this af70c31fc6
when new-epoch say "Discovery: {node} proposes epoch {term}." "A follower that accepts it promises to ignore earlier epochs, and reports how far its log goes." # run: this af70c31fc6
when synced say "Synchronisation: {node} stores the leader's history." "It writes the history and its new current epoch as one record. This time, the history is empty." # run: this af70c31fc6
when leader say "A majority is synchronised, so {node} leads epoch {term}." "Now the broadcast phase begins, and the servers start to accept requests." # run: this af70c31fc6
when propose say "{node} proposes c1's write as zxid {term}:{index}." "A zxid is the leader's epoch and a counter. Followers log proposals in that order and acknowledge them." # run: this af70c36bde
when commit say "A majority has logged {term}:{index}, so {node} commits it." "Each server delivers the write to its own copy of the data when the COMMIT arrives." # run: this af70c36bde
when answer of c2 say "c2's write went through the follower n1." "A follower forwards a write to the leader, and replies once it has delivered that write itself." # run: this af70caf70c

expect leader n3 at 500ms
expect answered 2
expect n1 applied 2
expect all servers deliver the same history
expect linearizable
