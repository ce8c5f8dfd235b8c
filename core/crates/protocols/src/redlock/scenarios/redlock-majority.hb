# chapter: Locks, leases and fencing
# position: 1604
# summary: A client holds the lock once it has set a key on a majority of five independent Redis instances.
# keywords: Redlock, Redis, distributed lock, majority, quorum, time to live, TTL, SET NX, SETNX
# digest: 3f46d9f1373fd34c (world 3, redlock 3)
# button: "Crash two instances" crash n4 n5
# button: "Crash three instances" crash n3 n4 n5

scenario "Redlock"
protocol redlock
nodes 5
seed 6
latency 20ms..40ms
set client-timeout 150ms
set ttl 2s
set work 300ms
client c1
client c2

at 50ms c1 edit file one
at 300ms c2 edit file two
end 2s

when request of c1 say "c1 asks five Redis instances to set the same key." "The instances never talk to each other. Each sets the key only if it is free, and lets it expire after 2 seconds." # run: this fa39680ab4
when hold of c1 say "Three instances have replied OK, so c1 holds the lock." "Three of five is a majority. c1 subtracts the time that the replies took from the 2 seconds." # point: c1 # run: this fa39680ab4
when request of c2 say "c2 asks the same five instances." "Any two majorities share an instance, and that instance still has c1's key." # run: this fa396fa396
when fail of c2 say "Three instances have refused, so c2 cannot get a majority." "There is no queue. c2 waits for a random time and then tries again." # run: this fa396fa396
when answer of c1 say "c1 finishes its edit and deletes its key everywhere." "Each key holds a value that is unique to this attempt, so c1 cannot delete another client's key." # run: this fa396fa396
when hold of c2 say "c2 tries again and gets a majority." "Had c1 crashed, c2 would have had to wait for c1's keys to expire." # run: this fa396fa396
when answer of c2 say "c2 finishes, and the file contains “{value}”." "Redlock works as long as the clocks behave and each client finishes before its keys expire." # run: this fa396fa396

expect answered 2
expect s1 file one two
expect one holder at a time
expect no update is lost
expect linearizable
