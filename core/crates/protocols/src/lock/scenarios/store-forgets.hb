# chapter: Locks, leases and fencing
# position: 1668
# summary: Storage must keep its highest fencing token on disk, or a restart lets a stale holder write again.
# keywords: fencing token, crash recovery, durability, lost update
# digest: d4263cd9ce0f51aa (world 3, lock 3)
# button: "Keep the token on disk" fix

scenario "Storage forgets its highest token"
protocol lock with bug forget-highest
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
when answer of c2: kill s1
when kill of s1: restart s1
when hold of c1 say "c1 gets the lock with fencing token 33." "It will read the file and then pause for longer than its lease." # run: both 0eb040eb04 144e8144e8
when kill say "c2 has written with token 34. Now storage restarts." "The file is on disk, but the highest token was only in memory." # run: buggy 0eb040eb04
when kill say "c2 has written with token 34. Now storage restarts." "The highest token is on disk, together with the file." # run: fixed 144e8144e8
when resume of c1 say "c1 wakes up and sends its write with token 33." "Only storage's memory of token 34 can stop this write." # run: both 0eb040eb04 144e8144e8
when answer of c1 say "Storage accepts the stale write, and c2's edit is lost." "The highest token must be as durable as the data that it protects." # point: contents # run: buggy 0eb040eb04
when fence say "Storage still knows token 34, so it rejects the write." "It recovered the highest token from its disk." # run: fixed 144e8144e8
when answer of c1 say "c1 takes the lock again and redoes its edit." "The file contains “{value}”, so both edits survive." # run: fixed 144e8144e8

expect answered 2
expect violated stale lock holders cannot write
expect violated no update is lost
expect violated the store keeps its highest token
expect violated linearizable
