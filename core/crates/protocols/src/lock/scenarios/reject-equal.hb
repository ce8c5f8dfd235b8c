# chapter: Locks, leases and fencing
# position: 1684
# summary: If storage demands a higher fencing token with every request, it locks out the current holder.
# keywords: fencing token, distributed lock, off-by-one error
# digest: 36dbd498ba109ae4 (world 3, lock 3)
# button: "Accept an equal token" fix

scenario "Storage rejects an equal token"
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

when hold of c1 say "c1 gets the lock with fencing token {index}." "It uses this token for every request until it releases the lock." # run: both 42ab342ab3 6b8526b852
when work of c1 say "c1 reads the file, and storage records token {index}." "c1's write will carry the same token." # run: both 42ab342ab3 6b8526b852
when fence say "Storage rejects c1's write, because {index} is not above {index}." "c1 is the rightful holder, but this storage rejects equal tokens as well as lower ones." # point: highest-token # run: buggy 42ab342ab3
when give-up of c1 say "c1 fails again with a new token, and gives up." "No client can ever complete an edit. Storage should reject only tokens that are lower than the highest." # run: buggy 42ab342ab3
when answer of c1 say "Storage accepts the write with token 33." "An equal token comes from the same holder, so storage rejects only lower ones." # run: fixed 6b8526b852

expect answered 0
expect violated the highest token is not refused
