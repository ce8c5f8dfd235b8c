# chapter: Retries and overload
# position: 4350
# summary: Writers that fail together back off together, and collide again in waves.
# keywords: exponential backoff, no jitter, thundering herd, contention, synchronised retries, waves
# digest: 9c63740fc518ee74 (world 3, retries 1)

scenario "Backoff and waves of retries"
protocol retries
nodes 1
latency 3ms..17ms normal
set workload contention
set writers 20
set backoff 5ms
set jitter none
set backoff-cap 500ms
client c1
end 5500ms

# button: "Add full jitter" set jitter full
# button: "Use 40 writers" set writers 40

at 50ms say "Twenty writers read a row, but only one can update it." "The others get a conflict, and pause before they try again." # point: writers # run: this d3f5ad3f5a
at 1100ms say "The writers come back in waves." "They failed together and pause for the same time, so they collide again. Between waves, n1 is idle." # run: this d3f5ad3f5a
when all-written say "All 20 are done, after {index} writes." "Backoff has made them slow, but has not kept them apart." # run: this d3f5ad3f5a

expect c1 done 20
