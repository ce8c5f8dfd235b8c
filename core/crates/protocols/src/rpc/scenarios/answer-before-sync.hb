# chapter: Networks
# position: 140
# summary: A server that replies before fsync can lose a write that it has confirmed.
# keywords: durability, fsync, sync, lost write, acknowledged write, crash recovery, stable storage
# button: "Sync before replying" fix
# button: "Use a faster disk" disk 2ms
# digest: 05497aff0d00097c (world 3, rpc 1)

scenario "Replying before the disk has synced"
protocol rpc with bug answer-before-sync
nodes 1
seed 3
latency 30ms
disk 40ms
set retry until-answered
set keys on
set client-timeout 200ms
client c1

at 100ms c1 add 1
at 165ms crash n1
at 200ms restart n1
end 500ms

when execute say "n1 adds 1 and replies without waiting for its disk." "The new value is only in memory until the disk has synced (fsync), which takes 40 ms here." # point: counter # run: buggy 0fd7195b11
when answer say "c1 gets the reply and considers the operation done." "It has no reason to send this request again." # run: buggy 0fd7195b11
when crash say "n1 crashes before the disk has synced." "A write that has not been synced may be lost when the power fails." # run: buggy 0fd71dbb7c
at 220ms say "n1 has restarted, and its counter is back at 0." "The confirmed write was not durable. Retries cannot help, because c1 already has its reply." # point: lost-effect # run: buggy 0fd710fd71
when execute say "n1 adds 1, and waits for its disk before it replies." "A reply promises that the write is durable, so it must come after the sync (fsync)." # run: fixed dc73a5b015
when crash say "n1 crashes before the disk has synced." "c1 has no reply, so it will retry." # run: fixed dc73ac3ea9
when answer say "The retry succeeds, and the counter says 1." "n1 confirms only what is on its disk, so a crash cannot undo a confirmed write." # run: fixed dc73adc73a

expect n1 counter 0
expect answered 1
expect violated answered operations took effect
