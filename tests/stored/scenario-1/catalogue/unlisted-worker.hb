# chapter: Zab and ZooKeeper
# position: 3320
# summary: A paused worker loses its registration without knowing it, and serves a call when it resumes.
# keywords: service discovery, ZooKeeper, session expiry, process pause, zombie, false positive, ephemeral node
# digest: 58c4dd1d158ac73e (world 3, registry 1)

scenario "A worker that does not know it is unlisted"
protocol registry
nodes 3
seed 1
latency 20ms..30ms
set stores 0
client c1 at n3

at 800ms c1 call
at 1s c1 call
at 1200ms pause w1 for 1400ms
at 1400ms c1 call
end 3100ms

when pause say "w1 pauses, and stops sending pings." "c1's next call will wait in w1's queue until c1 times out and tries w2." # run: this bd72cfecce
when expire say "The leader expires w1's session and removes its znode." "To everyone else, w1 is now dead. But it is only slow." # run: this bd72cbd72c
when resume say "w1 resumes, and serves the call that was waiting." "It still believes that it is registered. w2 has already served the same call, so calls should be idempotent." # run: this bd72cbd72c
when expired say "Only now does w1 learn that its session has expired." "Removing a node from a registry does not stop it. w1 opens a new session and registers again." # run: this bd72cbd72c

expect n3 znodes 1 at 2590ms
expect w1 registered yes at 2590ms
expect w1 served 2
expect w2 served 2
expect c1 workers 2
