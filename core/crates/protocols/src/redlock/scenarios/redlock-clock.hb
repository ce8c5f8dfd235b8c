# chapter: Locks, leases and fencing
# position: 1612
# summary: One instance's clock jumps forward and expires a key early, so two clients each get a majority.
# keywords: Redlock, Redis, clock jump, clock skew, NTP, wall clock, monotonic clock, mutual exclusion, lost update
# digest: fc29da2cb3d14b39 (world 3, redlock 3)
# button: "Leave the clock alone" remove at 400ms step
# button: "Check versions in storage" set store versions

scenario "Redlock and a clock jump"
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

when request of c1 say "c1 asks five independent Redis instances for the lock." "It needs a majority, which is three. Its requests to n4 and n5 are lost." # run: this f0840da32e
when hold of c1 say "n1, n2 and n3 reply OK, so c1 holds the lock." "Each instance will expire c1's key after 2 seconds, measured by its own wall clock." # run: this f0840da32e
when step of n3 say "n3's wall clock jumps 10 seconds ahead." "NTP or an operator can step a clock at any time. By n3's clock, c1's key has now expired." # point: n3 # run: this f0840f35d1
when request of c2 say "c2 asks for the lock. Its requests to n1 and n2 are lost." "It needs all of n3, n4 and n5, so only n3 can stop it." # run: this f0840f0840
when expire of n3 say "n3 replaces c1's expired key with c2's." "c1 is not told, and still counts n3 as part of its majority." # run: this f0840f0840
when hold of c2 say "c2 has a majority too, so both clients hold the lock." "Both majorities include n3. No node crashed or paused: one clock jump was enough." # point: n3 # run: this f0840f0840
when answer of c1 say "c1 finishes, and the file contains “{value}”." "c2 has already read the file, so it does not see this edit." # run: this f0840f0840
when answer of c2 say "c2 overwrites the file, and c1's edit is lost." "Redlock has no fencing tokens, so storage had no way to tell that anything was wrong." # point: contents # run: this f0840f0840

expect answered 2
expect violated one holder at a time
expect violated no update is lost
expect violated linearizable
