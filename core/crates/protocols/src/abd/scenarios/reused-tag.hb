# chapter: Quorums and replication
# position: 1440
# summary: A writer must keep its last tag on disk, or after a restart it may give the same tag to a different value.
# keywords: ABD, crash recovery, tag, timestamp, version number, stable storage, atomic register
# digest: c1a282ba06df350d (world 3, abd 1)
# button: "Keep the last tag on disk" fix

scenario "ABD: a restarted writer reuses a tag"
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

when choose say "c1 picks tag {term} for x = 1, but only n1 will receive it." "A tag is a version number. Replicas and readers rely on it to tell which of two values is newer." # run: both 265198c568 c0e0bd1a51
when kill say "c1's process dies, and forgets that it has used tag 1." "It kept its last tag only in memory." # run: buggy 2651966dd6
when complete of c1 say "After its restart, c1 writes x = 2 with tag {term} again." "It queried n2 and n3, which had never seen that tag. Two different values now share one tag." # run: buggy 265197ac6a
when answer of c2 say "c2 gets 1 from n1 and 2 from n2, both with tag 1." "It cannot tell which is newer, so it returns whichever arrived first. Another reader could choose differently." # point: n1 n2 # run: buggy 2651926519
when kill say "c1's process dies before its write reaches a majority." "It saved tag 1 on its disk before it sent the write." # run: fixed c0e0b05cc3
when complete of c1 say "After its restart, c1 writes x = 2 with the new tag {term}." "No two values share a tag, so the two writes have a definite order." # run: fixed c0e0b278b9
when answer of c2 say "c2 gets both values, and returns {value}." "That value has the higher tag, so every reader makes the same choice." # run: fixed c0e0bc0e0b

expect answered 2
expect violated one value per tag
