# chapter: Quorums and replication
# position: 1380
# summary: A primary that waits for every backup never loses a write, but one failure blocks all writes.
# keywords: synchronous replication, write-all, availability, CAP theorem, primary-backup, network partition, blocking
# digest: 8e1f79ca3bda2304 (world 3, primary-backup 1)
# button: "Exclude dead backups" set exclude on
# button: "Repair the link" heal

scenario "Waiting for every backup"
protocol primary-backup
nodes 2
seed 3
latency 20ms..40ms
set mode sync
set exclude off
client c1 at n1

at 10ms timeout n1
at 400ms cut n1--n2
at 500ms c1 put x 1
at 1s heal
at 1500ms c1 get x
end 2s

when leader of n1 say "n1 is the primary. Every write must reach its backup." "The parameter exclude is off, so n1 keeps waiting even for a backup that seems to be dead." # run: this 576def035d
when cut say "The link between n1 and n2 fails." "c1 is about to send a write, which n1 will be unable to replicate." # run: this 576dee0ff7
when leader of n2 say "n2 times out and takes over, but c1 is still waiting." "There are two primaries now. Neither can acknowledge a write, because each needs the other's disk." # point: c1 # run: this 576de9b45e
when heal say "The link is repaired." "n1 will see n2's higher epoch and step down, and c1 will retry its write at n2." # run: this 576de81cbd
when answer of c1 say "c1's write succeeds at last, and is on both disks." "Nothing was lost. The price is availability: no write could finish while the link was down." # run: this 576de81cbd

expect answered 0 at 1s
expect n1 state primary at 900ms
expect n2 state primary at 900ms
expect answered 2
expect linearizable
expect violated one primary at a time
