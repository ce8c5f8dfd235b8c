# chapter: Quorums and replication
# position: 1430
# summary: If a reader does not write back the value that it returns, a later reader can miss that value.
# keywords: ABD, linearizability, linearizable, write-back, stale read, new-old inversion, quorum, regular register
# digest: 95b927ee9d53e9b9 (world 3, abd 1)
# button: "Write the value back" fix

scenario "ABD without the write-back"
protocol abd with bug no-write-back
nodes 3
seed 1
latency 20ms..40ms
disk 1ms
set client-timeout 30s
client c1
client c2
client c3

hold c1->n2 update #1
hold c1->n3 update #1
drop c2->n3 query #1
drop c3->n1 query #1
at 20ms c1 put x 1
at 300ms c2 get x
at 500ms c3 get x
end 800ms

when choose say "c1 writes x = 1, but only n1 will receive it." "The updates for n2 and n3 are delayed, so the write stays in progress." # run: both 63df7f1b2d 56c82de054
when answer of c2 say "c2 asks n1 and n2, and returns 1 without writing it back." "A client has now seen a value that only one of the three replicas has." # point: c2-result # run: buggy 63df737332
when answer of c3 say "c3 asks n2 and n3 later, and finds no value." "That is not linearizable. If c2 had written the value back to a majority, c3 would have found it." # point: c3-result # run: buggy 63df763df7
when write-back of c2 say "c2 finds x = 1 on n1, and writes it back to a majority." "A reader may only return a value that a majority has stored." # run: fixed 56c8289c90
when answer of c2 say "Only now does c2 return {value}." "The majority that any later read asks will include a replica with this value." # run: fixed 56c8289c90
when answer of c3 say "c3 asks n2 and n3, and also reads {value}." "The write-back put the value on n2, so a later read cannot go back in time." # run: fixed 56c8256c82

expect answered 2
expect violated returned values are on a majority
expect violated linearizable
