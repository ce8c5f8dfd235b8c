# chapter: Goals
# position: 1830
# summary: How a lock with a lease is held by two at once, and what that costs.
# keywords: distributed lock, lease, process pause, mutual exclusion
# digest: 577d893da4c931b5 (world 3, lock 3)

scenario "Make two clients hold the lock"
protocol lock with bug ignore-tokens
nodes 3
seed 6
latency 20ms..40ms
set client-timeout 200ms
set lease 600ms
set look off
client c1 at n1
client c2 at n1

at 10ms timeout n1
at 200ms c1 edit file one
at 900ms c2 edit file two
at 250ms say "c1 gets the lock for 600 ms, writes, and gives it back. Then c2 does." "Nobody checks tokens. Make both rely on the lock at once, each by its own clock." # run: similar 5edd0a0670
at 250ms say "c1 gets the lock for 600 ms, writes, and releases it. Then c2 does." "The store now checks fencing tokens. Try to make it lose an update." # run: fixed 398306f6dd
end 4s

goal "Both rely on the lock at the same instant" violated one holder at a time
goal "An update is lost" violated no update is lost
