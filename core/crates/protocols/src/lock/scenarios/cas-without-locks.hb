# chapter: Locks, leases and fencing
# position: 1590
# summary: What compare-and-set does instead of a lock: nobody waits, and somebody works twice.
# keywords: compare-and-set, optimistic concurrency, lost update
# digest: 4b8a05b320d548b9 (world 3, lock 3)

scenario "Nobody waits, somebody starts over"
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

when request of c1 say "No locks here. c1 reads the file, and so does c2." "Each will write only if the file is still as it has read it: compare-and-set." # run: this c62ca1043b
when write of s1 say "The file was as it had been read: s1 writes." # run: this c62cac62ca
when conflict of s1 say "For the other it has changed: s1 refuses." "With a lock it would have waited before the work. Now the work was for nothing." # run: this c62cac62ca
when rejected say "{node} starts over with the file as it is now." # run: this c62cac62ca
when answer of c2 say "c2 is told: {value}." # run: this c62cac62ca
when answer of c1 say "c1 is told: {value}." # run: this c62cac62ca

expect answered 2
expect s1 token 0
expect no update is lost
expect linearizable
