# chapter: Logical time and ordering
# position: 670
# summary: A process must recover its logical clock from disk, or it reuses old timestamps.
# keywords: Lamport clock, logical clock, crash recovery, stable storage, clock condition
# button: "Recover the clock" fix
# button: "Add an event at n1" tell n1 event
# button: "Send from n1 to n2" tell n1 send n2
# digest: 9a5652e50e6a162c (world 3, clocks 1)

scenario "A logical clock that resets after a crash"
protocol clocks with bug forget-counter
nodes 2
seed 1
latency 20ms
disk 1ms
set storage on

at 40ms tell n1 event
at 60ms tell n1 event
at 80ms tell n1 send n2
at 140ms kill n1
at 160ms restart n1
end 220ms

when send say "n1 sends a message with the timestamp {index}." "n1 saves its counter to disk before the message leaves." # point: n1 # run: both ad78de6be9 cecf6e2eeb
when kill say "n1's process dies." "The counter in memory is gone, but the copy on disk survives." # point: n1 # run: both ad78dfb283 cecf6a6ffe
when restart say "n1 restarts, ignores its disk, and counts from 1 again." "New events get smaller timestamps than events that happened before them." # point: n1 # run: buggy ad78dad78d
when restart say "n1 restarts and continues from the counter on its disk." "New events get larger timestamps than everything that n1 did before the restart." # point: n1 # run: fixed cecf6cecf6

expect violated causes have smaller timestamps
