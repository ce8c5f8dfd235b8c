# chapter: Quorums and replication
# position: 1340
# summary: A partition leaves two primaries, and each acknowledges writes that the other never sees.
# keywords: split brain, network partition, failover, divergence, primary-backup, timeout, two leaders
# digest: 1d03e87072a32bc6 (world 3, primary-backup 1)
# button: "Turn epochs on" set epochs on
# button: "Heal the network" heal

scenario "Split brain"
protocol primary-backup
nodes 3
seed 3
latency 20ms..40ms
set mode async
set epochs off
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

when leader of n1 say "n1 is the primary. n2 and n3 keep copies of its log." "Epochs are switched off here, so nothing tells an old primary from a newer one." # run: this 6e85b0044d
when partition say "A partition separates n1 and c1 from the others." "n1 keeps running, but its heartbeats no longer reach the backups." # run: this 6e85ba4cc0
when answer of c1 say "n1 acknowledges c1's write, x = 1." "Replication is asynchronous, so n1 does not wait for the backups that it cannot reach." # run: this 6e85b39abd
when leader of n2 say "n2 times out and takes over. There are two primaries." "This is split brain. A timeout cannot tell a crashed primary from one that is merely unreachable." # point: n1 n2 # run: this 6e85b39abd
when answer of c2 say "n2 acknowledges c2's write, y = 2." "The logs have diverged: entry 1 is x = 1 on n1, but y = 2 on n2." # point: n1-1 n2-1 # run: this 6e85b1abdb
when heal say "The partition heals, and the two primaries meet." ask "Without epochs, which log will the two primaries agree on?" "n1's log" "n2's log" "Neither" # run: this 6e85b70d7c
at 2350ms say "n1 knows nothing of y, and n2 knows nothing of x." "Neither primary has a reason to step down, so the logs stay different until an operator steps in." bears out "Neither" # run: this 6e85b6e85b

expect leader n1 at 400ms
expect n2 state primary at 1s
expect n1 state primary at 1s
expect n1 state primary
expect n2 state primary
expect violated one primary at a time
expect violated same index same epoch same log
expect violated acknowledged writes are not lost
expect violated linearizable
