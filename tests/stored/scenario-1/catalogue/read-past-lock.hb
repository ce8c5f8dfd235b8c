# chapter: Atomic commit and sagas
# position: 2320
# summary: A client is told that its transfer has committed, and its next read returns the old balance.
# keywords: stale read, read your writes, prepared transaction, two-phase commit, 2PC, atomic visibility, lock, Citus
# digest: 7c8da5db93df36ef (world 3, commit 1)

scenario "A read that misses a commit"
protocol commit with bug read-past-lock
nodes 3
latency 28ms..32ms
disk 10ms
client c1
delay n1->n3 commit #1 by 130ms

at 50ms c1 transfer alice bob 100
at 220ms c1 read bob
end 600ms

when answer say "c1 is told that the transfer has committed." "The coordinator replies as soon as its decision is logged. Its Commit message to n3 is still on the way." # run: both fad5ffb849 28003d01e1
at 255ms say "n3 ignores the lock, and answers c1's read with 1000." "A prepared transaction may already have committed elsewhere, so the old balance may be out of date." # run: buggy fad5ffad5f
when wait say "c1's read waits, because T1 still holds the lock at n3." "n3 cannot know bob's balance until it knows the decision." # run: fixed 2800328003
when commit of n3 say "Commit arrives, and n3 answers the read with 1100." "The lock hides the fact that the participants commit at different times." # run: fixed 2800328003

expect violated reads see committed transfers
