# chapter: Quorums and replication
# position: 1420
# summary: A reader stores the value on a majority before it returns it, which makes quorum reads linearizable.
# keywords: ABD, Attiya Bar-Noy Dolev, linearizability, linearizable, write-back, atomic register, majority quorum, leaderless replication, tag
# digest: 201c70cb8fa68e01 (world 3, abd 1)
# button: "Skip the write-back" bug no-write-back

scenario "ABD and the write-back"
protocol abd
nodes 3
seed 1
latency 20ms..40ms
disk 1ms
set client-timeout 30s
client c1
client c2
client c3

hold c1->n2 update #2
hold c1->n3 update #2
drop c2->n3 query #1
drop c2->n3 update #1
drop c3->n1 query #1
at 20ms c1 put x 0
at 300ms c1 put x 1
at 500ms c2 get x
at 800ms c3 get x
at 1200ms deliver c1->n2 update #2
at 1200ms deliver c1->n3 update #2
end 1500ms

when choose of c1 say "c1 queries a majority and picks tag {term} for x = 0." "A tag is a version number. A writer picks one that is higher than any it has heard of, so tags order the writes." # run: this a17daf804c
when complete of c1 say "A majority has stored x = 0, so the write is complete." "Every operation has these two phases: query a majority, and then update a majority." # run: this a17daf804c
at 420ms say "c1 writes x = 1 with tag 2. Only n1 has it so far." "The updates for n2 and n3 are delayed, so this write stays in progress for a long time." # run: this a17da10573
when write-back of c2 say "c2 reads 1 from n1 and 0 from n2, but does not return yet." "A later read could ask n2 and n3 and miss the 1. So c2 first writes the newer value back to a majority." # point: c2-n1 c2-n2 # run: this a17dae883f
when answer of c2 say "n1 and n2 now have x = 1, and c2 returns 1." "The value is on a majority, although c1's own write has still not completed." # point: c2-n2 # run: this a17dae883f
when write-back of c3 say "c3 asks n2 and n3, and finds x = 1 on n2." "Any majority includes a replica with the new value. No read can go back in time, so the register is linearizable." # point: c3-n2 # run: this a17daaf3a6

expect answered 2 at 750ms
expect n3 x 0 at 750ms
expect n2 x 1 at 750ms
expect answered 4
expect linearizable
expect returned values are on a majority
