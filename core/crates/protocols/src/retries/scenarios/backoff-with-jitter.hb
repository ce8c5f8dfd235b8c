# chapter: Retries and overload
# position: 4360
# summary: Random pauses spread the writers out, so they finish sooner and with fewer attempts.
# keywords: jitter, full jitter, decorrelated jitter, exponential backoff, randomised backoff, contention
# digest: efc3b10de0e48c7c (world 3, retries 1)

scenario "Backoff and jitter"
protocol retries
nodes 1
latency 3ms..17ms normal
set workload contention
set writers 20
set backoff 5ms
set jitter full
set backoff-cap 500ms
client c1
end 1500ms

# button: "Remove the jitter" set jitter none
# button: "Use 40 writers" set writers 40

at 50ms say "Twenty writers read a row, but only one can update it." "The others pause for a random time, from zero up to a limit that doubles with each failure." # run: this ee87dee87d
at 400ms say "The writers have spread out." "Only a few writers compete at any moment, so each has a good chance." # point: writers # run: this ee87dee87d
when all-written say "All 20 are done, after {index} writes." "Random pauses have kept them apart." # run: this ee87dee87d

expect c1 done 20
