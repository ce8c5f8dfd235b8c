# chapter: Locks, leases and fencing
# position: 1740
# summary: How a clock that is set gives one lock of five machines to two clients.
# keywords: Redlock, Redis, clock jump, wall clock, mutual exclusion
# digest: fc29da2cb3d14b39 (world 3, redlock 3)

scenario "Five independent locks, and a clock"
protocol redlock
nodes 5
seed 6
latency 20ms..40ms
set client-timeout 150ms
set ttl 2s
set work 600ms
client c1
client c2

drop c1->n4 set #1
drop c1->n5 set #1
drop c2->n1 set #1
drop c2->n2 set #1
at 50ms c1 edit file one
at 400ms step n3 by 10s
at 450ms c2 edit file two
end 1500ms

when request of c1 say "Five machines that know nothing of each other. A majority is the lock." "c1 asks all of them. What it sends to n4 and n5 gets lost." # run: this f0840da32e
when hold of c1 say "n1, n2 and n3 said yes: c1 has the lock, for two seconds." # run: this f0840da32e
when step of n3 say "n3's wall clock leaps ahead: a wrong server, or somebody set it." # run: this f0840f35d1
when request of c2 say "c2 asks, too. What it sends to n1 and n2 gets lost." # run: this f0840f0840
when expire of n3 say "For n3 the two seconds are over. It says yes to c2." # run: this f0840f0840
when hold of c2 say "c2 has n3, n4 and n5: a majority. c1 has n1, n2 and n3." "Two holders, no machine crashed, nobody slow. One clock was set." # run: this f0840f0840
when answer of c1 say "c1 writes: {value}." # run: this f0840f0840
when answer of c2 say "c2 writes what it made of the file as it was: {value}." # run: this f0840f0840

expect answered 2
expect violated one holder at a time
expect violated no update is lost
expect violated linearizable
