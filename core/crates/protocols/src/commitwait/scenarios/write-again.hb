# chapter: Clock uncertainty
# position: 610
# summary: A retried write must keep its first timestamp, or it overwrites the writes that came in between.
# keywords: retry, deduplication, idempotent, idempotency, at most once, lost update
# button: "Deduplicate retries" fix
# button: "Deliver the first reply" remove drop n1->c1
# digest: 33770994620bd872 (world 3, commit-wait 1)

scenario "A retried write with a new timestamp"
protocol commit-wait with bug write-again
nodes 1
seed 1
latency 500us
disk 100us
set uncertainty 4ms
set client-timeout 15ms
client c1
client c2
client c3

drop n1->c1 done #1
at 1ms c1 put x 1
at 9ms c2 put x 2
at 26ms c3 get x
end 36ms

when stamp say "c1's write, x=1, gets the timestamp 5.5 ms." "n1 will reply after the commit wait." # run: both d2e58f2dd0 ac02627ce4
when lost say "n1's reply to c1 is lost." "c1 cannot tell whether its write was applied, so it will retry after a timeout of 15 ms." # run: both d2e58f1aee ac026158e0
when answer of c2 say "c2's write, x=2, finishes with the timestamp 13.5 ms." "c1's retry has also arrived, and n1 has treated it as a new write." # run: buggy d2e58f1aee
when answer of c1 say "c1's retry finishes with a second timestamp, 20.5 ms." "One request has now been applied twice, once before c2's write and once after it." # point: order # run: buggy d2e58f1aee
when answer of c3 say "c3 reads x=1, because the retry has overwritten x=2." "A server needs to deduplicate requests to make retries idempotent." # point: c3-read # run: buggy d2e58d2e58
when answer of c1 say "c1 retries, and n1 repeats its first reply." "n1 recognizes the request by its number and does not apply it again." # run: fixed ac026158e0
when answer of c2 say "c2's write, x=2, finishes with a later timestamp." "c1's write has kept its original timestamp, 5.5 ms." # run: fixed ac026158e0
when answer of c3 say "c3 reads x=2." "The retry was idempotent, so it did not overwrite the newer value." # point: c3-read # run: fixed ac026ac026

expect c2 stamp 13.500ms
expect c1 stamp 20.500ms
expect c3 x 1
expect violated each write is applied once
