# chapter: Locks, leases and fencing
# position: 1720
# summary: Why a new leader lets all leases run their full length.
# keywords: lease, failover, mutual exclusion
# digest: 96e72f82021f4c08 (world 3, lock 3)

scenario "Leases that died with their leader"
protocol lock with bug expire-at-failover
nodes 3
seed 6
latency 20ms..40ms
set client-timeout 200ms
set lease 2s
set work 900ms
set first-token 33
client c1 at n1
client c2 at n2

at 10ms timeout n1
at 200ms c1 edit file one
at 500ms crash n1
at 510ms timeout n2
at 620ms c2 edit file two
end 2s

when hold of c1 say "c1 has the lock, on a lease of two seconds." # run: both 005cc7f2ec 4a5ea0eaeb
when crash of n1 say "n1 dies. Until when leases last only n1 knew." # run: both 005cc0ca49 4a5eaec885
when expire say "n2 leads. It knows of c1's lease, not until when: it takes it for ended." # run: buggy 005cc364fb
when hold of c2 say "c2 has the lock. c1 relies on it for more than a second yet." "A new leader has to let every lease run its full length once more." # run: buggy 005cc005cc
when leader of n2 say "n2 takes over and lets c1's lease run its full length again." "n2 cannot know how much of the lease is left, so it assumes all of it." # run: fixed 4a5ea7402e
when answer of c1 say "c1 finishes its write and releases the lock." # run: fixed 4a5ea4a5ea
when hold of c2 say "Only now does c2 get the lock." # run: fixed 4a5ea4a5ea

expect violated one holder at a time
