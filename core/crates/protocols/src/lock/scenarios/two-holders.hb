# chapter: Locks, leases and fencing
# position: 1572
# summary: A paused client does not notice that its lease has expired, and overwrites the next holder's edit.
# keywords: distributed lock, lease, process pause, GC pause, garbage collection, stop-the-world, lost update, zombie, stale lock holder
# digest: abb92cfaa8bb9e47 (world 3, lock 3)
# button: "Check fencing tokens" fix
# button: "Leave out the pause" remove when work

scenario "A process pause during a lease"
protocol lock with bug ignore-tokens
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
end 2s

when work of c1: pause c1 for 900ms
when leader say "n1, n2 and n3 form a lock service. s1 stores a file." "A client must get the file's lock before it edits the file." # run: both f97e675a79 98ffd0ed21
when request of c1 say "c1 asks for the lock." "The service records each grant on a majority of its servers before it replies." # run: both f97e611e00 98ffd42e78
when hold of c1 say "c1 gets the lock as a lease of 600 ms." "A lease expires by itself, so a client that crashes cannot block the others forever." # run: both f97e6f97e6 98ffd98ffd
when pause of c1 say "c1 reads the file, then pauses for garbage collection." "A paused process runs no code, so it cannot notice that time is passing." # run: both f97e6f97e6 98ffd98ffd
when expire say "c1's lease expires, but c1 doesn't know." "The service cannot tell a paused client from a crashed one, so it frees the lock." # point: holder # run: both f97e6f97e6 98ffd98ffd
when hold of c2 say "c2 gets the lock and starts its own edit." "Both clients now think that they hold the lock." # run: both f97e6f97e6 98ffd98ffd
when answer of c2 say "c2 finishes, and the file contains “{value}”." "c1 still has the empty file that it read before the pause." # run: both f97e6f97e6 98ffd98ffd
when resume of c1 say "c1 wakes up and sends its write, as if it had the lock." ask "c2 has written in the meantime. What happens to c1's write?" "Storage rejects it" "It overwrites c2's edit" # run: both f97e6f97e6 98ffd98ffd
when answer of c1 say "c1's write succeeds, and c2's edit is lost." "Both clients were told that they succeeded. A lease alone cannot stop a client that does not know it has expired." bears out "It overwrites c2's edit" # point: contents # run: buggy f97e6f97e6
when fence say "Storage rejects the write: token 33 is older than 34." "Each grant comes with a higher fencing token, so storage can tell that c1 is no longer the holder." bears out "Storage rejects it" # run: fixed 98ffd98ffd
when answer of c1 say "c1 takes the lock again and redoes its edit." "The file contains “{value}”, so both edits survive." # run: fixed 98ffd98ffd

expect answered 2
expect s1 file one
expect violated stale lock holders cannot write
expect violated no update is lost
expect violated linearizable
