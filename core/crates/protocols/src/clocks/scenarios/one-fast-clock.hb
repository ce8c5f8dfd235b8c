# chapter: Logical time and ordering
# position: 690
# summary: One wall clock that is far ahead drags every hybrid logical clock along, unless its timestamps are refused.
# keywords: hybrid logical clock, HLC, clock skew, maximum offset, clock jump
# button: "Refuse future timestamps" fix
# button: "Send from n1 to n3" tell n1 send n3
# button: "Add an event at n2" tell n2 event
# digest: a87c6f9eeee488e2 (world 3, clocks 1)

scenario "Hybrid clocks without a maximum offset"
protocol clocks with bug trust-fast-clock
nodes 3
seed 1
latency 20ms
set clock hlc

at 20ms step n1 by 10s
at 80ms tell n1 send n2
at 140ms tell n2 send n3
end 240ms

when step say "n1's wall clock jumps 10 s ahead." "n1's next hybrid timestamp will be 10 s in the future." # point: n1 # run: both bfbc188404 fc12ab521a
when receive of n2 say "n2 receives n1's timestamp and jumps 10 s ahead too." "A hybrid clock adopts the highest time that it sees. n2 should have refused a timestamp so far ahead of its wall clock." # point: n2 # run: buggy bfbc1100a6
when receive of n3 say "The error spreads from n2 to n3." "Hybrid clocks never go back, so for the next 10 s these timestamps say nothing about the time of day." # run: buggy bfbc1bfbc1
when refuse say "n2 refuses n1's message, whose timestamp is too far ahead." "A hybrid clock may only run ahead of the wall clock by the maximum offset, here 500 ms." # point: n2 # run: fixed fc12a02bd3
when receive of n3 say "n3 receives a normal timestamp from n2." "The error in n1's clock has not spread." # point: n3 # run: fixed fc12afc12a

expect violated timestamps stay near the wall clock
