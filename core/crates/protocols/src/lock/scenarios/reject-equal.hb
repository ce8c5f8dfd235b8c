# chapter: Locks, leases and fencing
# position: 1640
# summary: Why a store refuses lower tokens, and only lower ones.
# keywords: fencing token, distributed lock, monotonicity
# digest: 36dbd498ba109ae4 (world 3, lock 3)

scenario "One comparison too strict"
protocol lock with bug reject-equal
nodes 3
seed 6
latency 20ms..40ms
set client-timeout 300ms
set client-tries 2
set first-token 33
client c1 at n1

at 10ms timeout n1
at 200ms c1 edit file one
end 2s

when hold of c1 say "c1 has the lock, and token {index}." # run: both 42ab342ab3 6b8526b852
when work of c1 say "It reads with its token. Now s1 has seen {index}." # run: both 42ab342ab3 6b8526b852
when fence say "It writes with {index}, and is refused." "s1 wants a higher one. But the token of a holder stays the same for as long as it holds." # run: buggy 42ab342ab3
when give-up of c1 say "Nobody will ever write here. Refuse what is lower, and only that." # run: buggy 42ab342ab3
when answer of c1 say "s1 accepts the write with token 33." "A holder uses the same token throughout, so the store only refuses lower ones." # run: fixed 6b8526b852

expect answered 0
expect violated the newest holder is not refused
