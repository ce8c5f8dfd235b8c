# chapter: Locks, leases and fencing
# position: 1580
# summary: Checking the lease just before a write does not help, because the client can pause between the check and the write.
# keywords: time-of-check to time-of-use, TOCTOU, race condition, lease, process pause, GC pause, lost update
# digest: abeaef433dfa8bd9 (world 3, lock 3)
# button: "Check fencing tokens" fix

scenario "Checking a lease before writing"
protocol lock with bug ignore-tokens
nodes 3
seed 6
latency 20ms..40ms
set client-timeout 200ms
set lease 600ms
set first-token 33
client c1 at n1
client c2 at n1

at 10ms timeout n1
at 200ms c1 edit file one
at 300ms c2 edit file two
end 2s

when check of c1: pause c1 for 900ms
when hold of c1 say "c1 gets the lock as a lease of 600 ms." "This client is careful. Just before it writes, it will check that its lease is still valid." # run: both 6104061040 8f1ee8f1ee
when pause of c1 say "c1 finds its lease valid, then pauses before it writes." "A process can be paused between any two instructions, for example by garbage collection or a page fault." # run: both 6104061040 8f1ee8f1ee
when hold of c2 say "c1's lease has expired, and c2 gets the lock." "c1's check was correct when it was made, but it is now out of date." # run: both 6104061040 8f1ee8f1ee
when answer of c2 say "c2 finishes, and the file contains “{value}”." "c1 is still paused, with its write ready to send." # run: both 6104061040 8f1ee8f1ee
when resume of c1 say "c1 wakes up after its check and sends the write." "Another check would not help, because the pause could come after that one too." # run: buggy 6104061040
when answer of c1 say "Storage accepts c1's write, and c2's edit is lost." "No check in the client can close this gap. Storage itself has to reject the stale write." # point: contents # run: buggy 6104061040
when resume of c1 say "c1 wakes up and sends its write with the old token, 33." "The client behaves exactly as before. Only storage has changed." # run: fixed 8f1ee8f1ee
when fence say "Storage has seen token 34, so it rejects the write." "Storage checks the fencing token and writes in one step, so no pause can come between the two." # run: fixed 8f1ee8f1ee
when answer of c1 say "c1 takes the lock again and redoes its edit." "The file contains “{value}”, so both edits survive." # run: fixed 8f1ee8f1ee

expect answered 2
expect violated stale lock holders cannot write
expect violated no update is lost
expect violated linearizable
