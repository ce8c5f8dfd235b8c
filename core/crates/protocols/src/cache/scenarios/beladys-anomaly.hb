# chapter: Caching
# position: 4680
# summary: Under FIFO eviction, a cache with four places misses more often than one with three.
# keywords: Belady's anomaly, FIFO, LRU, eviction policy, page replacement, cache size
# digest: 3c2e6404a8f26c87 (world 3, cache 1)

scenario "Belady's anomaly"
protocol cache
nodes 2
latency 20ms
set service-times constant
set placement local
set eviction fifo
set capacity 3
set n2 capacity 4
client c1
client c2

at 50ms c1 get a
at 50ms c2 get a
at 250ms c1 get b
at 250ms c2 get b
at 450ms c1 get c
at 450ms c2 get c
at 650ms c1 get d
at 650ms c2 get d
at 850ms c1 get a
at 850ms c2 get a
at 1050ms c1 get b
at 1050ms c2 get b
at 1250ms c1 get e
at 1250ms c2 get e
at 1450ms c1 get a
at 1450ms c2 get a
at 1650ms c1 get b
at 1650ms c2 get b
at 1850ms c1 get c
at 1850ms c2 get c
at 2050ms c1 get d
at 2050ms c2 get d
at 2250ms c1 get e
at 2250ms c2 get e
end 2500ms

# button: "Evict by LRU" set eviction lru

at 0s say "Two clients read the same twelve keys, each through its own cache." "n1 has three places and n2 has four. Both evict the oldest entry first (FIFO)." # run: this bdd8d17be8
at 1200ms say "So far the larger cache is ahead, with 4 misses against 6." "But a hit does not move a key back in the line, so a and b are the next to go." # point: entries-n2 # run: this bdd8d0306c
at 2420ms say "The larger cache ends with 10 misses, and the smaller with 9." "This cannot happen with LRU, where a larger cache holds all that a smaller one does." # point: n2 # run: this bdd8dbdd8d

expect n1 misses 6 at 1200ms
expect n2 misses 4 at 1200ms
expect n1 misses 9
expect n2 misses 10
