# chapter: Quorums and replication
# position: 1370
# summary: Synchronous replication loses writes if a live backup is declared dead.
# keywords: synchronous replication, failure detector, false suspicion, timeout, lost write, primary-backup, network partition, split brain
# digest: 12d40a83aefd29b9 (world 3, primary-backup 1)
# button: "Wait for dead backups too" set exclude off

scenario "Synchronous replication with a false suspicion"
protocol primary-backup
nodes 2
seed 3
latency 20ms..40ms
set mode sync
client c1 at n1

at 10ms timeout n1
at 400ms cut n1--n2
at 500ms c1 put x 1
at 1s heal
at 1500ms c1 get x
end 2s

when leader of n1 say "n1 is the primary, and replicates synchronously." "A write waits for every backup, except those that n1 has declared dead after a timeout." # run: this 329a4782bf
when cut say "The link between n1 and n2 fails." "Both servers are still running, but to each of them the other looks as if it had crashed." # run: this 329a43832a
when exclude of n1 say "n1 declares n2 dead and acknowledges x = 1 without it." "If it never gave up on a backup, a single crash would block all writes." # run: this 329a4b9ec0
when leader of n2 say "n2 declares n1 dead and takes over without x = 1." "Both timeouts were wrong. This scheme is only safe if a server that is declared dead really is dead." # point: n2-1 # run: this 329a4b9ec0
when truncate of n1 say "The link is back. n1 follows n2 and discards x = 1." "n2 has the higher epoch, so its log wins. An acknowledged write is lost although no server crashed." # point: n1-discarded # run: this 329a4329a4

expect answered 1 at 900ms
expect leader n2 at 900ms
expect answered 2
expect violated one primary at a time
expect violated acknowledged writes are not lost
expect violated linearizable
