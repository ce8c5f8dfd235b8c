# chapter: Locks, leases and fencing
# position: 1660
# summary: If storage sees tokens only on writes, an old holder can write between the new holder's read and its write.
# keywords: fencing token, read-modify-write, lost update, process pause
# digest: 8fd5c39be5c546b6 (world 3, lock 3)
# button: "Fence reads too" fix

scenario "Why reads need fencing too"
protocol lock with bug unfenced-read
nodes 3
seed 6
latency 20ms..40ms
set client-timeout 200ms
set lease 600ms
set work 300ms
set first-token 33
set look off
client c1 at n1
client c2 at n1

at 10ms timeout n1
at 200ms c1 edit file one
at 300ms c2 edit file two
end 2s

when work of c1: pause c1 for 760ms
when hold of c1 say "c1 gets the lock with fencing token 33." "It will read the file and then pause for longer than its lease." # run: both 74edb74edb 71a4171a41
when work of c2 say "c2 now has the lock with token 34, and has read the file." "Storage does not know yet that there is a new holder." # run: buggy 74edb74edb
when work of c2 say "c2 reads the file with token 34, which storage records." "From this moment on, storage rejects every earlier holder." # run: fixed 71a4171a41
when resume of c1 say "c1 wakes up and sends its write with token 33." "c2 has read the file but has not written it yet." # run: both 74edb74edb 71a4171a41
when answer of c1 say "Storage has seen no higher token, so it accepts c1's write." "c2 is still working on the copy that it read before this write." # point: contents # run: buggy 74edb74edb
when answer of c2 say "c2 writes with token 34, and c1's edit is lost." "The writes arrived in token order, but that is not enough. A read-modify-write must be fenced from its read onwards." # point: contents # run: buggy 74edb74edb
when fence say "Storage rejects c1's write, because it has seen token 34." "The file cannot change between c2's read and c2's write." # run: fixed 71a4171a41
when answer of c2 say "c2's write succeeds, and no acknowledged edit is lost." "c1 knows that its write failed, so it can try again with a new token." # run: fixed 71a4171a41

expect answered 2
expect violated stale lock holders cannot write
expect violated no update is lost
expect violated linearizable
