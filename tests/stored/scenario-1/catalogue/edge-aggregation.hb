# chapter: Stream processing
# position: 2840
# summary: One gateway forwards every reading and the other only sums and counts, which takes a fraction of the bytes.
# keywords: edge computing, pre-aggregation, partial aggregate, combiner, bandwidth
# button: "Send sums from both" set forward partials
# digest: e14310ebf6d8679d (world 3, streams 1)

scenario "Aggregation at the edge"
protocol streams
nodes 3
latency 500ms
set window 10s
set n3 forward partials
client c1 every 1500ms measure
client c2 every 1500ms measure

end 44s

at 8s say "n2 forwards each reading, while n3 adds its readings up." "For each window, n3 keeps only a sum and a count." # point: n3 # run: this ddf11ddf11
when result say "n3 sends one partial sum for the whole window." "n1 adds it to n2's readings. The result is the same as if n3 had sent them all." # point: window-0s # run: this ddf11ddf11
at 43s say "n3 has sent a fraction of n2's bytes." "The price is detail: n1 never sees n3's individual readings." # point: bytes-n2 bytes-n3 # run: this ddf11ddf11

expect n1 sums 71 78 48 84
expect n2 bytes > 1500
expect n3 bytes < 400
expect results equal the batch results
