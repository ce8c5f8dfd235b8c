# chapter: Locks, leases and fencing
# position: 1692
# summary: With the comparison reversed, storage rejects the newest lock holder instead of the stale one.
# keywords: fencing token, distributed lock, stale write
# digest: 42ec9d10daccbf15 (world 3, lock 3)
# button: "Reject only lower tokens" fix

scenario "Storage compares tokens backwards"
protocol lock with bug compare-backwards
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
at 1s c2 edit file two
end 2s

when hold of c1 say "c1 gets the lock with fencing token 33." "Storage has not seen any token yet, so it will accept this one." # run: both e27f4b6dbe 4926cff452
when answer of c1 say "Storage has accepted c1's write with token 33." "A test with a single holder cannot show whether the comparison is right." # run: both e27f4b6dbe 4926cff452
when hold of c2 say "c2 gets the lock next, with token 34." "It has the newest token, so storage should accept its write." # run: both e27f4e27f4 4926c4926c
when fence say "Storage rejects token 34, because it is higher than 33." "The comparison is reversed, so it keeps new holders out and would let stale ones in." # point: highest-token # run: buggy e27f4e27f4
when answer of c2 say "Storage accepts token 34. The file contains “{value}”." "Storage rejects only tokens that are lower than the highest it has seen." # run: fixed 4926c4926c

expect violated the highest token is not refused
