# chapter: Quorums and replication
# position: 1335
# summary: The primary acknowledges a write and crashes before any backup has it, so the failover loses the write.
# keywords: asynchronous replication, failover, lost write, data loss, replication lag, primary-backup, durability
# digest: edcf56d02d2e3b33 (world 3, primary-backup 1)
# button: "Replicate synchronously" set mode sync
# button: "Wait for one backup" set mode semi-sync

scenario "Failover and acknowledged writes"
protocol primary-backup
nodes 3
seed 3
latency 20ms..40ms
set mode async
client c1 at n1

drop n1->n2 append #1
drop n1->n3 append #1
at 10ms timeout n1
at 300ms c1 put x 1
at 400ms crash n1
at 1400ms restart n1
at 2s c1 get x
end 2500ms

when leader of n1 say "n1 is the primary, and replicates asynchronously." "It acknowledges a write as soon as its own disk has it, without waiting for the backups." # run: this 373bd4536d
when append of n1 say "n1 logs x = 1, but both copies will be lost on the way." "That would normally do no harm, because n1 resends an entry that a backup has not acknowledged." # run: this 373bdfa268
when answer of c1 say "c1 is told that its write has succeeded." "The write is on only one disk, but c1 cannot know that." # point: n2-1 n3-1 # run: this 373bdfa268
when crash say "n1 crashes before it can resend the write." "The backups notice only that its heartbeats stop. After a timeout they compare logs and choose a new primary." # run: this 373bd0ca18
when leader of n2 say "n2 takes over as the primary, with an empty log." "Neither backup ever received x = 1, so the failover has lost an acknowledged write." # point: n2-1 # run: this 373bd0ca18
when restart say "n1 restarts as a backup, with x = 1 still on its disk." "That does not bring the write back. The new primary's log is now the one that counts." # run: this 373bd8cf2f
when truncate of n1 say "c1 reads x and finds nothing. n1 discards its copy." "Asynchronous replication is fast, but a failover loses whatever the backups have not yet received." # point: n1-discarded # run: this 373bd373bd

expect answered 1 at 390ms
expect n1 log 1 at 390ms
expect leader n2 at 1300ms
expect n2 commit 0 at 1300ms
expect answered 2
expect violated acknowledged writes are not lost
expect violated linearizable
