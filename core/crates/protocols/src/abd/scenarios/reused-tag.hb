# chapter: Quorums and replication
# position: 1440
# summary: Why a writer needs a disk, though all that it writes is kept elsewhere.
# keywords: crash recovery, timestamp, stable storage, atomic register
# digest: c1a282ba06df350d (world 3, abd 1)

scenario "The tag that was given twice"
protocol abd with bug reuse-tag
nodes 3
seed 1
latency 20ms..40ms
disk 1ms
set client-timeout 30s
client c1
client c2

drop c1->n2 update #1
drop c1->n3 update #1
drop c1->n1 query #2
drop c1->n1 update #2
drop c2->n3 query #1
drop c2->n3 update #1
at 20ms c1 put x 1
at 200ms kill c1
at 250ms restart c1
at 300ms c1 put x 2
at 600ms c2 get x
end 900ms

when choose say "c1 chooses tag {term} for x = 1. Only n1 hears of it." # run: both 265198c568 c0e0bd1a51
when kill say "c1 restarts, and with it goes what it knew of its own tags." # run: buggy 2651966dd6
when complete of c1 say "n2 and n3 knew of no write: it chose tag {term} again, for x = 2." "x = 2 is on a majority of disks, and done." # run: buggy 265197ac6a
when answer of c2 say "c2 hears tag 1 from n1 and from n2, with two values." "Equal tags, so it takes what it heard first. Nothing orders the two writes." # run: buggy 2651926519
when kill say "c1's process dies before its write has reached a majority." # run: fixed c0e0b05cc3
when complete of c1 say "After its restart, c1 writes x = 2 with a tag it has never used." "No two values share a tag, so the two writes have a definite order." # run: fixed c0e0b278b9
when answer of c2 say "c2 hears both values and returns {value}, which has the higher tag." # run: fixed c0e0bc0e0b

expect answered 2
expect violated one value per tag
