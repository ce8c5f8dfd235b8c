# chapter: Consistency models
# position: 3010
# summary: A client that reads from two replicas can see a new value and then an older one.
# keywords: monotonic reads, replication lag, session guarantees, session token, load balancer, stale read, going back in time
# digest: 12229d42ce222273 (world 3, replicas 1)
# button: "Add reads to the token" fix
# button: "Remove the lag" remove at 300ms latency

scenario "Monotonic reads across two replicas"
protocol replicas with bug token-of-writes-only
nodes 3
seed 1
latency 30ms
disk 1ms
client c1
client c2 at n2

at 100ms c1 put score 1
at 300ms latency n1->n3 500ms
at 350ms c1 put score 2
at 550ms c2 get score
at 700ms c2 get score
end 1200ms

at 480ms say "c1 raises the score from 1 to 2." "The write is committed on n1 and n2. n3 lags behind and still has the score 1." # point: n3-2 # run: both 2bb68a3fba 7588861701
when answer of c2 say "c2 reads the score 2 from n2." "c2 has written nothing, and its token covers only writes, so the token stays empty." # run: buggy 2bb6888072
at 761ms say "c2's next read goes to n3, which returns 1." "For c2, time has run backwards. Monotonic reads forbids a read to return older data than an earlier one." # point: c2-answer-2 # run: buggy 2bb682bb68
when answer of c2 say "c2 reads the score 2 from n2, and its token becomes 2." "The token now covers what c2 has read, as well as what it has written." # run: fixed 7588830960
when wait say "c2's next read goes to n3, and has to wait." "n3 has only reached index 1, which is older than what c2 has already seen." # run: fixed 7588875888
when read of n3 say "n3 catches up and returns 2 as well." "Whichever replica answers, c2 never goes back in time. This guarantee is called monotonic reads." # run: fixed 7588875888

expect answered 4
expect violated reads never go back in time
expect violated reads respect causality
expect violated one order explains all reads
expect violated linearizable
