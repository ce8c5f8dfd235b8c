# chapter: Caching
# position: 4670
# summary: A cache with room for three of ten keys keeps the recently used ones, and hits as often as theory predicts.
# keywords: LRU, least recently used, LFU, FIFO, eviction policy, hit ratio, hit rate, Zipf, working set
# digest: 700ae0e5c8372de1 (world 3, cache 1)

scenario "LRU eviction"
protocol cache
nodes 1
latency 500us
set service-time 500us
set keys 10
set popularity zipf
set capacity 3
set rate 40
set arrivals even
client c1

end 20s

# button: "Evict the least used key" set eviction lfu
# button: "Make room for five keys" set capacity 5

at 0s say "Requests ask for ten keys, and the cache has room for three." "k1 is asked for twice as often as k2, and ten times as often as k10." # run: this 3044a3044a
when evict say "The cache is full, so it evicts the least recently used key." "Each hit moves a key to the safe end of the row." # point: entries-n1 # run: this 3044a3044a
at 19500ms say "With 30% of the keys, the hit ratio is almost 50%." "Theory predicts 47%. Popular keys are rarely the least recently used." # run: this 3044a3044a

expect n1 hit-percent >= 45
expect n1 hit-percent <= 49
