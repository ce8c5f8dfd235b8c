# chapter: Clock uncertainty
# position: 550
# summary: A server must wait until its whole uncertainty interval has passed the timestamp, not just its clock.
# keywords: commit wait, TrueTime, clock uncertainty, external consistency
# button: "Wait the full 8 ms" fix
# digest: 2946cf144728883d (world 3, commit-wait 1)

scenario "A commit wait that is too short"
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

when step of n1 say "n1's clock is 4 ms fast, and n2's is 4 ms slow." "Both are just within the uncertainty bound." # run: both 8b023ec5a4 f7fccb45f3
when stamp of n1 say "n1 gives c1's write the timestamp 9.5 ms." "It will wait only until its own clock shows that time." # run: buggy 8b023dc56b
when commit of n1 say "n1 replies after 4 ms, half of the proper wait." "n1 has forgotten that its clock may be fast. The true time is only 5.5 ms." # point: x=1 # run: buggy 8b023dc56b
when stamp of n2 say "c2 writes next, but gets the lower timestamp 7.5 ms." "c1's write finished before c2's began, yet it is ordered second." # point: y=2 x=1 # run: buggy 8b0238b023
when stamp of n1 say "n1 gives c1's write the timestamp 9.5 ms, and waits." "It will wait until the lower end of its interval has passed that time." # run: fixed f7fcceda6b
when stamp of n2 say "c2's write gets 7.5 ms while c1 is still waiting." "The writes overlap, so either order is correct." # run: fixed f7fccf7fcc
when commit of n1 say "n1 replies after 8 ms, twice the clock uncertainty." "Now the timestamp has passed, even if n1's clock is as fast as it can be." # point: x=1 # run: fixed f7fccf7fcc

expect n1 waited 4.001ms
expect c1 stamp 9.500ms
expect c2 stamp 7.500ms
expect violated timestamps follow real time
