# chapter: Logical time and ordering
# position: 680
# summary: Vector clocks must be compared entry by entry, or concurrent events appear to be ordered.
# keywords: vector clock, partial order, concurrent events, strong clock condition
# button: "Compare entry by entry" fix
# button: "Add an event at n2" tell n2 event
# button: "Send from n2 to n1" tell n2 send n1
# digest: 56b6c68f65343c08 (world 3, clocks 1)

scenario "Vector clocks: comparing sums or entries"
protocol clocks with bug compare-by-sum
nodes 2
seed 1
latency 20ms
set clock vector

at 40ms tell n2 event
at 60ms tell n1 event
at 80ms tell n1 event
at 100ms tell n1 send n2
end 180ms

when send say "n1 sends [4 0], while n2's latest event has [0 2]." "Neither process has heard from the other, so these two events are concurrent." # point: n1 # run: both 35a9735a97 3edbe3edbe
when follows say "n2 compares the sums, 2 and 4, and puts its own event first." "A sum is a single number, like a Lamport timestamp, so it cannot show that two events are concurrent." # point: n2 # run: buggy 35a9735a97
when concurrent say "n2 compares each entry and finds the events concurrent." "Each vector is larger in one entry, so neither event happened before the other." # point: n2 # run: fixed 3edbe3edbe

expect violated timestamps detect concurrency
