# chapter: Clock uncertainty
# position: 560
# summary: A write's timestamp must be the latest possible time, or it can fall below that of a finished write.
# keywords: TrueTime, commit timestamp, external consistency, clock uncertainty
# button: "Use the latest time" fix
# digest: 50f41ec1d9ca3fd4 (world 3, commit-wait 1)

scenario "A commit timestamp from the past"
protocol commit-wait with bug stamp-earliest
nodes 3
seed 1
latency 500us
disk 100us
set uncertainty 4ms
client c1
client c2

at 0s step n2 by -4ms
at 10ms c1 put x 1
at 12ms c2 put y 2
end 15ms

when step say "n2's clock is 4 ms slow." "That is just within the uncertainty bound." # run: both 1152859680 25177eca50
when stamp of n1 say "n1 picks the earliest possible time, 6.5 ms, for c1." "The true time is 10.5 ms. This timestamp has already passed, so there is nothing to wait for." # point: x=1 # run: buggy 11528d46b2
when answer of c1 say "c1's write is acknowledged after only 1.1 ms." "Any write that begins from now on must get a higher timestamp." # run: buggy 11528d46b2
when stamp of n2 say "c2 writes next, but gets the lower timestamp 4.5 ms." "n2's interval reaches further into the past than n1's. Only its upper end is sure to be above every finished write." # point: y=2 x=1 # run: buggy 1152811528
when stamp of n1 say "n1 picks the latest possible time, 14.5 ms, and waits." "It will not reply to c1 until that timestamp has certainly passed." # point: x=1 # run: fixed 25177aed51
when stamp of n2 say "c2's write gets 12.5 ms while c1 is still waiting." "The writes overlap, so either order is correct." # run: fixed 2517725177

expect c1 took 1.100ms
expect c1 stamp 6.500ms
expect c2 stamp 4.500ms
expect violated timestamps follow real time
