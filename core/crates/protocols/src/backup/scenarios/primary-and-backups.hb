# chapter: Quorums and replication
# position: 1330
# summary: The primary copies each write to its backups before it acknowledges the write.
# keywords: primary-backup, replication, replica, single-leader replication, leader and followers, standby, synchronous replication, log shipping, heartbeat, failover
# digest: f00aefaed4c2e9be (world 3, primary-backup 1)
# button: "Crash the primary" crash leader
# button: "Replicate asynchronously" set mode async

scenario "Primary-backup replication"
protocol primary-backup
nodes 3
seed 3
latency 20ms..40ms
set mode sync
client c1 at n1

at 10ms timeout n1
at 300ms c1 put x 1
at 700ms c1 put x 2
at 1100ms c1 get x
end 2s

when leader of n1 say "n1 becomes the primary. n2 and n3 are its backups." "Clients send every request to the primary, which decides the order of the writes." # run: this 3e6fbf47ae
when append of n1 say "n1 logs c1's write and sends it to both backups." "Replication is synchronous here, so c1 has to wait until the backups have the write on disk." # run: this 3e6fb16405
when commit of n1 say "Both backups have x = 1, so n1 acknowledges the write." "The write is on three disks. It will survive even if the primary fails right now." # point: n2-1 n3-1 # run: this 3e6fb16405
at 850ms say "The write x = 2 has taken the same path." "Every backup applies the same log in the same order, so it ends up with the same data as the primary." # run: this 3e6fb1927d
at 1260ms say "c1 reads x = 2 from the primary." "Between requests, n1 sends heartbeats. If they stop, a backup times out and takes over, which is called a failover." # run: this 3e6fb3e6fb

expect leader n1
expect answered 3
expect n2 x 2
expect n3 x 2
expect linearizable
