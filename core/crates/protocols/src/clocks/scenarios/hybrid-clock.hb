# chapter: Logical time and ordering
# position: 635
# summary: A hybrid logical clock respects causality like a Lamport clock, and stays close to the time of day.
# keywords: hybrid logical clock, HLC, logical clock, clock skew, causality, timestamp
# button: "Use wall clocks" set clock wall
# button: "Send from n1 to n2" tell n1 send n2
# button: "Add an event at n2" tell n2 event
# digest: ec6a365a5714308e (world 3, clocks 1)

scenario "Hybrid logical clocks"
protocol clocks
nodes 2
seed 1
latency 20ms
set clock hlc

at 10ms step n1 by 60ms
at 60ms tell n1 send n2
at 100ms tell n2 event
at 160ms tell n2 send n1
end 220ms

when step say "n1's wall clock is 60 ms ahead of n2's." "A hybrid timestamp is the highest wall-clock time that a process has seen, plus a counter." # point: n1 # run: this 09062e6e48
when send of n1 say "n1 sends a message with the timestamp 10:00:00.120." "n1 has seen nothing later than its own wall clock, so the counter is zero." # point: n1 # run: this 090629bb37
when receive of n2 say "n2 gives the receipt the timestamp 10:00:00.120 +1." "n2's wall clock shows only 10:00:00.080, so n2 adopts the sender's time and increments the counter." # point: n2 # run: this 090629bb37
when local of n2 say "n2's next event gets 10:00:00.120 +2." "While the wall clock is behind, the counter orders events as a Lamport clock would." # point: n2 # run: this 090628768e
when send of n2 say "n2's wall clock has caught up, so the counter resets." "A hybrid clock is never further ahead of the wall clock than the skew between the clocks." # point: n2 # run: this 0906209062

expect n2 events 4
expect causes have smaller timestamps
