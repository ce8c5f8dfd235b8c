# chapter: Locks, leases and fencing
# position: 1596
# summary: Storage compares fencing tokens 33 and 34, and rejects the write of a client whose lease has expired.
# keywords: fencing token, fencing, sequencer, lease, process pause, GC pause, distributed lock, zombie, stale write
# digest: af0378497e57a351 (world 3, lock 3)
# button: "Ignore the tokens" bug ignore-tokens
# button: "Leave out the pause" remove when work

scenario "Fencing tokens"
protocol lock
nodes 3
seed 6
latency 20ms..40ms
set client-timeout 200ms
set lease 600ms
set first-token 33
set look off
client c1 at n1
client c2 at n1

at 10ms timeout n1
at 200ms c1 edit file one
at 300ms c2 edit file two
end 4s

when work of c1: pause c1 for 900ms
when hold of c1 say "c1 gets a 600 ms lease, together with fencing token 33." "The token is a number that goes up every time the service grants the lock. c1 sends it with each request to storage." # point: c1-file # run: this 98ffd98ffd
when pause of c1 say "c1 reads the file, then pauses for garbage collection." "Storage remembers the highest token that it has seen, which so far is 33." # run: this 98ffd98ffd
when expire say "c1's lease expires, but c1 doesn't know." "The service cannot tell a paused client from a crashed one, so it frees the lock." # point: holder # run: this 98ffd98ffd
when hold of c2 say "c2 gets the lock, with token 34." "Both clients now think that they hold the lock, but their tokens show which of them got it last." # point: last-token # run: this 98ffd98ffd
when write of s1 say "Storage accepts c2's write with token 34." "The highest token that it has seen is now 34, so it will reject any lower one." # point: last-token # run: this 98ffd98ffd
when resume of c1 say "c1 wakes up and sends its write with token 33." "c1 read the file before c2 changed it, so this write would erase c2's edit." # run: this 98ffd98ffd
when fence say "Storage rejects the write: token 33 is older than 34." "This is fencing. Storage needs no clock and knows nothing about leases. It only compares two numbers." # point: c1-file highest-token # run: this 98ffd98ffd
when rejected of c1 say "c1 learns that it has lost the lock, and starts over." "It has to get the lock again, with a new token, and read the file again." # run: this 98ffd98ffd
when answer of c1 say "c1 redoes its edit with token 35, and storage accepts it." "The file contains “{value}”. The pause cost c1 a retry, but no edit was lost." # run: this 98ffd98ffd

expect answered 1 at 1400ms
expect answered 2
expect s1 token 35
expect s1 file two one
expect no update is lost
expect linearizable
