# chapter: Logical time and ordering
# position: 630
# summary: Vector clocks show exactly whether one event happened before another or the two are concurrent.
# keywords: vector clock, vector timestamp, concurrent events, causality, happens-before, causal history, logical clock, partial order
# button: "Use Lamport clocks" set clock lamport
# button: "Send from n3 to n1" tell n3 send n1
# button: "Add an event at n3" tell n3 event
# digest: 15e2e9aae33df8ce (world 3, clocks 1)

scenario "Vector clocks"
protocol clocks
nodes 3
seed 1
latency 20ms
set clock vector

at 60ms tell n1 event
at 100ms tell n1 send n2
at 160ms tell n2 send n3
at 170ms tell n3 event
end 260ms

when local of n1 say "n1 has an event and increments its own entry: [2 0 0]." "A vector clock has one counter per process. n1 knows of two events at n1, including its start-up, and of none at n2 or n3." # point: n1 # run: this 672c10c081
when send of n1 say "n1 sends a message that carries its vector, [3 0 0]." "The vector sums up everything that happened before the send." # point: n1 # run: this 672c128a52
when receive of n2 say "n2 merges [3 0 0] into its own [0 1 0] and gets [3 2 0]." "It takes the maximum of each entry, and then increments its own entry for the receipt." # point: n2 # run: this 672c128a52
when send of n2 say "n2 sends [3 3 0] to n3. This is event A." "The vector counts the events in A's shaded past. An earlier event in that past has a vector that is smaller or equal in every entry." # point: n2 # run: this 672c1fd673
when local of n3 say "Meanwhile, n3 has event B, with the vector [0 0 2]." ask "A is [3 3 0] and B is [0 0 2]. Which happened before the other?" "B happened before A" "A happened before B" "Neither" # run: this 672c1672c1
when concurrent of n3 say "Each vector is larger somewhere, so A and B are concurrent." "Each event knows of something that the other does not. The receipt C, [3 3 3], covers both vectors, so both happened before C." bears out "Neither" # run: this 672c1672c1

expect n3 last none at 175ms
expect n3 last concurrent
