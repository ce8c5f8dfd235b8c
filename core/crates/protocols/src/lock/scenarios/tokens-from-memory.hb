# chapter: Locks, leases and fencing
# position: 1676
# summary: If the leader counts fencing tokens in memory, its successor issues the same tokens again.
# keywords: fencing token, failover, replicated log, monotonic counter, consensus
# digest: 384fde1398517957 (world 3, lock 3)
# button: "Replicate the counter" fix

scenario "A token counter that resets on failover"
protocol lock with bug tokens-from-memory
nodes 3
seed 6
latency 20ms..40ms
set client-timeout 400ms
set first-token 33
client c1 at n1
client c2 at n1

at 10ms timeout n1
at 200ms c1 edit file one
at 900ms crash n1
at 910ms timeout n2
at 1200ms c2 edit file two
end 2500ms

when hold of c1 say "c1 gets the lock with fencing token {index}." "The lock is in the replicated log, but the token counter is only in n1's memory." # run: buggy b27a26e13c
when hold of c1 say "c1 gets the lock with fencing token {index}." "The token counter is part of the replicated log." # run: fixed d0834840d6
when answer of c1 say "c1 finishes its edit and releases the lock." "Storage has seen token 33, so the next holder needs a higher one." # run: both b27a26e13c d0834840d6
when crash of n1 say "n1 crashes, and the token counter is lost." "The other servers never had a copy of it." # run: buggy b27a24ed9a
when crash of n1 say "n1 crashes, but n2 and n3 know the last token." "A majority stored it before c1 received it." # run: fixed d083429b20
when leader of n2 say "n2 becomes leader and starts counting from 33 again." "Its counter knows nothing about the tokens that n1 issued." # run: buggy b27a282989
when hold of c2 say "c2 gets token {index}, the same token that c1 had." "Storage could no longer tell a delayed write from c1 apart from c2's. The counter must be replicated too." # point: last-token # run: buggy b27a2b27a2
when hold of c2 say "The new leader gives c2 token {index}." "Tokens keep increasing across a failover, so storage can tell the holders apart." # run: fixed d0834d0834

expect answered 2
expect violated fencing tokens are unique
expect violated fencing tokens increase
