# chapter: Clock uncertainty
# position: 560
# summary: Why a timestamp is the latest that it may be now.
# keywords: TrueTime, commit timestamp, external consistency, clock uncertainty
# digest: 50f41ec1d9ca3fd4 (world 3, commit-wait 1)

scenario "The earliest that it may be"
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

when step say "n2's clock is 4 ms slow, within its bound." # run: both 1152859680 25177eca50
when stamp of n1 say "n1 takes the earliest that it may be: {index} µs. It is 10.5 ms." "Such a timestamp has passed at once. Nobody has to wait for anything." # run: buggy 11528d46b2
when answer of c1 say "c1: {value}, 1.1 ms after it asked." # run: buggy 11528d46b2
when stamp of n2 say "c2 asks after that. The earliest that it may be at n2: {index} µs." "Only a time that cannot be over yet lies above all that is over." # run: buggy 1152811528
when stamp of n1 say "n1 picks the latest time that it could be, {index} µs, and waits." "It will not answer c1 until that timestamp has certainly passed." # run: fixed 25177aed51
when stamp of n2 say "c2's write gets timestamp {index} µs while c1 is still waiting." "The writes overlap, so either order is correct." # run: fixed 2517725177

expect c1 took 1.100ms
expect c1 stamp 6.500ms
expect c2 stamp 4.500ms
expect violated timestamps follow real time
