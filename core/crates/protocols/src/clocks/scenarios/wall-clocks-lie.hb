# chapter: Logical time and ordering
# position: 640
# summary: With clock skew, a message can appear to arrive before it was sent.
# keywords: wall clock, physical clock, clock skew, causality, timestamp, clock condition
# button: "Use Lamport clocks" set clock lamport
# button: "Use hybrid clocks" set clock hlc
# button: "Send from n1 to n2" tell n1 send n2
# digest: 25210f3cf8a35456 (world 3, clocks 1)

scenario "Wall clocks cannot order events"
protocol clocks
nodes 2
seed 1
latency 20ms
set clock wall

at 10ms step n1 by 40ms
at 60ms tell n1 send n2
end 160ms

when step say "n1's clock is 40 ms ahead of n2's." "Neither process knows about this clock skew." # point: n1 # run: this 62dace887c
when send say "n1 sends a message at 10:00:00.100 by its own clock." "The message will take 20 ms to arrive." # point: n1 # run: this 62dac62dac
when receive say "n2 receives it at 10:00:00.080 by its own clock." "The effect has an earlier timestamp than its cause. This happens whenever the sender is ahead by more than the network delay." # point: n2 # run: this 62dac62dac

expect violated causes have smaller timestamps
