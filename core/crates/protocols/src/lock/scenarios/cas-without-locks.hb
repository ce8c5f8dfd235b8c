# chapter: Locks, leases and fencing
# position: 1636
# summary: With compare-and-set no client waits for a lock, but the loser of a race has to redo its work.
# keywords: compare-and-set, compare-and-swap, CAS, conditional write, optimistic concurrency control, optimistic locking, lost update
# digest: 4b8a05b320d548b9 (world 3, lock 3)
# button: "Stop checking versions" set store tokens
# button: "Use locks too" set locks on

scenario "Compare-and-set instead of a lock"
protocol lock
nodes 3
seed 6
latency 20ms..40ms
set client-timeout 500ms
set store versions
set locks off
client c1 at n1
client c2 at n1

at 200ms c1 edit file one
at 210ms c2 edit file two
end 2s

when request of c1 say "c1 and c2 are about to edit the same file without a lock." "Storage uses compare-and-set: it accepts a write only if the file is still at the version that the client read." # run: this c62ca1043b
when write of s1 say "c2's write arrives first, and storage accepts it." "c2 read version 0, which was still current. The file is now at version 1." # run: this c62cac62ca
when conflict of s1 say "Storage rejects c1's write, because the file has changed." "c1 also read version 0, so its write would have erased c2's edit." # point: version # run: this c62cac62ca
when answer of c2 say "c2 learns that its edit succeeded." "It never had to wait for a lock." # run: this c62cac62ca
when rejected say "{node} has to read the file again and redo its edit." "A lock would have made it wait before the work. Optimistic concurrency control makes it repeat the work instead." # run: this c62cac62ca
when answer of c1 say "c1's second try succeeds. The file contains “{value}”." "No edit was lost. This approach works well as long as conflicts are rare." # run: this c62cac62ca

expect answered 2
expect s1 token 0
expect no update is lost
expect linearizable
