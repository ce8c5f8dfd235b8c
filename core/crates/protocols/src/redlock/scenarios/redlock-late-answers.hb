# chapter: Locks, leases and fencing
# position: 1756
# summary: A client must subtract the time that it took to get the lock, or it may trust keys that have already expired.
# keywords: Redlock, Redis, time to live, TTL, process pause, GC pause, lock validity time
# digest: c190122821c456d7 (world 3, redlock 3)
# button: "Count the elapsed time" fix

scenario "Redlock and delayed replies"
protocol redlock with bug ignore-elapsed
nodes 5
seed 6
latency 20ms..40ms
set client-timeout 2s
set ttl 500ms
set work 300ms
client c1
client c2

at 50ms c1 edit file one
at 60ms pause c1 for 900ms
at 700ms c2 edit file two
end 2s

when request of c1 say "c1 asks all five instances for the lock." "Each key will live for 500 ms from the moment an instance sets it." # run: both 46b7d9a5bf b3377bfd79
when pause of c1 say "c1 pauses before any reply arrives." "The instances set the key, and their replies wait in c1's network buffer." # run: both 46b7d664f7 b3377460f7
when hold of c2 say "c1's keys have expired, and c2 gets the lock." "The replies in c1's buffer still say OK." # run: both 46b7d46b7d b3377b3377
when hold of c1 say "c1 wakes up, reads the old replies and takes the lock too." "It counts 500 ms from now. It should have subtracted the 910 ms that have passed since it asked." # point: c1 # run: buggy 46b7d46b7d
when answer of c1 say "c1 overwrites the file, and c2's edit is lost." "The real algorithm prevents this by reading the clock before and after it asks the instances." # run: buggy 46b7d46b7d
when resume of c1 say "c1 wakes up to five OKs, but does not take the lock." "It subtracts the time since it asked, and nothing is left of the 500 ms." # run: fixed b3377b3377
when answer of c2 say "c2 finishes its edit as the only holder." "This check catches a pause while the lock is being acquired, but not one that comes later." # run: fixed b3377b3377

expect violated one holder at a time
expect violated no update is lost
expect violated linearizable
