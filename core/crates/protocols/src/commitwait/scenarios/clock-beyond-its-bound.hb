# chapter: Clock uncertainty
# position: 540
# summary: Commit wait gives the wrong order when a clock is further off than its bound allows.
# keywords: TrueTime, clock uncertainty, clock skew, external consistency, Spanner
# button: "Raise the bound to 10 ms" set uncertainty 10ms
# button: "Give n1 a correct clock" remove at 0s step n1
# digest: c40959d3ce9d2d1c (world 3, commit-wait 1)

scenario "A clock outside its uncertainty bound"
protocol commit-wait
nodes 3
seed 1
latency 500us
disk 100us
set uncertainty 4ms
client c1
client c2
client c3

at 0s step n1 by 10ms
at 1ms c1 put x 1
at 10.5ms c2 put y 2
at 11.2ms c3 snapshot x y
end 21ms

when step say "n1's clock is 10 ms fast, but the bound is only 4 ms." "n1 cannot tell that its uncertainty interval no longer contains the true time." # run: this 3ea4a80945
when stamp of n1 say "n1 gives c1's write the timestamp 15.5 ms, and waits." "n1 follows the protocol exactly." # point: x=1 # run: this 3ea4a35a8c
when commit of n1 say "n1 believes that 15.5 ms has passed, and replies." "The true time is only 9.5 ms." # run: this 3ea4a35a8c
when stamp of n2 say "c2 writes next, but gets the lower timestamp 15 ms." "n2's clock is right. The error in n1's clock has put the two writes in the wrong order." # point: y=2 x=1 # run: this 3ea4a523a1
when answer of c3 say "c3 sees the later write, y=2, but not the earlier one." "The guarantee rests on the bound. The Spanner paper reports that bad clocks are six times rarer than bad CPUs." # point: c3-read # run: this 3ea4a3ea4a

expect n1 waited 8.001ms
expect c1 stamp 15.500ms
expect c2 stamp 15.000ms
expect c3 x nothing
expect c3 y 2
expect violated the interval contains the true time
expect violated timestamps follow real time
