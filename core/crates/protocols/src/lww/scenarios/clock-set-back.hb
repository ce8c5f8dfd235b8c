# chapter: Physical clocks
# position: 460
# summary: When its clock steps back, even a single replica drops new writes.
# keywords: last write wins, clock step, wall clock, lost update, lost write, NTP
# button: "Use hybrid clocks" set stamps hlc
# button: "Leave the clock alone" remove at 2ms step
# digest: caac4d4dbd90d835 (world 3, lww 1)

scenario "Last write wins: a clock steps back"
protocol lww
nodes 1
seed 1
latency 200us
disk 100us
client c1

at 1ms c1 put x 1
at 2ms step n1 by -5s
at 2.5ms c1 put x 2
at 3.5ms c1 get x
end 5ms

when answer say "c1 writes x=1 to the only replica." "There is no concurrency here: one client sends one request at a time." # run: this ffda5c204b
when step say "n1's wall clock is stepped back by 5 s." "NTP does this when it finds that a clock is far ahead." # point: n1 # run: this ffda5a3472
when drop say "c1 writes x=2, and n1 drops it as the older write." "Its timestamp is almost 5 s lower than that of x=1. Until the clock catches up, n1 acknowledges writes to x and discards them." # point: n1.2-at-n1 # run: this ffda54adf1

expect n1 x 1
expect answered 3
expect violated a write beats what its client read
expect violated a later write is not dropped
