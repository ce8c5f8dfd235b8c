# chapter: Clock uncertainty
# position: 550
# summary: Why a server must count on its own clock being fast.
# keywords: commit wait, TrueTime, clock uncertainty, external consistency
# digest: 2946cf144728883d (world 3, commit-wait 1)

scenario "Half the wait"
protocol commit-wait with bug wait-by-midpoint
nodes 3
seed 1
latency 500us
disk 100us
set uncertainty 4ms
client c1
client c2

at 0s step n1 by 4ms
at 0s step n2 by -4ms
at 1ms c1 put x 1
at 7ms c2 put y 2
end 17ms

when step of n1 say "n1's clock is 4 ms fast, n2's 4 ms slow: as far as they may be." # run: both 8b023ec5a4 f7fccb45f3
when stamp of n1 say "n1 gives c1's write {index} µs, and waits until its clock shows that." # run: buggy 8b023dc56b
when commit of n1 say "It has waited {value} µs. By its own clock the time is over." "A server that forgets that its clock may be fast waits half as long as it must." # run: buggy 8b023dc56b
when stamp of n2 say "c1 has its answer. c2's write gets {index} µs at the slow n2, not 9500." "What ended first has the later timestamp." # run: buggy 8b0238b023
when stamp of n1 say "n1 gives c1's write timestamp {index} µs and starts its commit wait." # run: fixed f7fcceda6b
when stamp of n2 say "c2's write gets timestamp {index} µs while c1 is still waiting." "The writes overlap, so either order is correct." # run: fixed f7fccf7fcc
when commit of n1 say "n1 answers after {value} µs, twice the clock uncertainty." "Now the timestamp has passed even if n1's clock is as fast as it can be." # run: fixed f7fccf7fcc

expect n1 waited 4.001ms
expect c1 stamp 9.500ms
expect c2 stamp 7.500ms
expect violated timestamps follow real time
