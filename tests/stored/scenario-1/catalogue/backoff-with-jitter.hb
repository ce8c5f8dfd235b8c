# chapter: Retries and overload
# position: 4360
# summary: Random pauses spread the writers out, so they finish sooner and with fewer attempts.
# keywords: jitter, full jitter, decorrelated jitter, exponential backoff, randomised backoff, contention
# digest: efc3b10de0e48c7c (world 3, retries 1)

scenario "Backoff with jitter"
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

at 50ms say "The same 20 writers collide in the same way." "This time each pause is random, from zero up to the exponential limit." # run: this ee87dee87d
at 400ms say "There are no waves." "Only a few writers compete at any moment, so each has a good chance." # run: this ee87dee87d
when all-written say "All 20 are done, after {index} writes." "Jitter saves both time and work." # run: this ee87dee87d

expect c1 done 20
