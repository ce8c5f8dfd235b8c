# chapter: Quorums and replication
# position: 1360
# summary: A write that waits for one backup survives one crash, but not two.
# keywords: semi-synchronous replication, failover, durability, primary-backup, lost write, fault tolerance
# digest: 6f0dbe826f36f2a3 (world 3, primary-backup 1)
# button: "Wait for both backups" set acks 2
# button: "Replicate asynchronously" set mode async

scenario "Semi-synchronous replication"
protocol primary-backup
nodes 3
seed 3
latency 20ms..40ms
set mode semi-sync
set acks 1
client c1 at n1

drop n1->n3 append #1
drop n2->n3 append #4
at 10ms timeout n1
at 300ms c1 put x 1
at 420ms crash n1
at 430ms timeout n3
at 900ms c1 get x
at 1100ms restart n1
at 1800ms c1 put x 2
at 1920ms crash n1 n2
at 2700ms restart n1
at 3300ms c1 get x
end 3700ms

when leader of n1 say "n1 is the primary, and replicates semi-synchronously." "It acknowledges a write once any one backup has it, so a slow backup holds nothing up." # run: this 1320412f6c
when answer of c1 say "n1 acknowledges x = 1, which n2 has and n3 has missed." "The write is on two of the three disks." # point: n3-1 # run: this 13204abd02
when crash say "n1 crashes, and n3 will be the first to time out." "n3 lacks the write, so it must not simply take over. It first asks how long the other logs are." # run: this 1320430995
when leader of n2 say "n2 has the longer log, so it becomes the primary." "The write has survived one crash, because it was on two disks." # run: this 13204a0f4b
when restart say "n1 restarts as a backup." "Next, c1 will write x = 2. That write will reach n1 and n2, and n3 will miss it again." # run: this 13204ee3eb
when crash of n2 say "n1 and n2 both crash, just after x = 2 is acknowledged." "They are the only two servers that have the write." # run: this 1320447860
when leader of n3 say "n3 is the only server left, and takes over without x = 2." "Waiting for one backup protects a write against one crash, but not against two." # point: n3-3 # run: this 1320447860
at 3690ms say "c1 reads the old value, x = 1." "To survive two crashes, a write has to wait for two backups. The parameter acks sets that number." # run: this 1320413204

expect answered 1 at 419ms
expect n3 commit 0 at 429ms
expect leader n2 at 800ms
expect answered 3 at 1915ms
expect n1 log 1 2 2 at 1919ms
expect n3 log 1 2 at 1919ms
expect leader n3
expect violated acknowledged writes are not lost
expect violated linearizable
