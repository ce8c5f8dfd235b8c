# chapter: Clock uncertainty
# position: 510
# summary: Why a write must not be acknowledged before its timestamp is over everywhere.
# keywords: commit wait, external consistency, clock skew, causal reverse
# digest: 430e4a03513b394c (world 3, commit-wait 1)

scenario "The same without the wait"
protocol commit-wait with bug no-commit-wait
nodes 3
seed 1
latency 500us
disk 100us
set uncertainty 4ms
client c1
client c2
client c3

at 0s step n1 by 3ms
at 0s step n2 by -3ms
at 1ms c1 put x 1
at 3ms c2 put y 2
at 4.2ms c3 snapshot x y
end 17ms

when step of n1 say "n1's clock is 3 ms fast, n2's 3 ms slow. Both are within their 4 ms." # run: both 6a1c0b0490 d4097fb95e
when stamp of n1 say "n1 gives c1's write the timestamp {index} µs, and does not wait." # run: buggy 6a1c01c4fb
when answer of c1 say "c1 has its answer 1.1 ms after it asked: {value}." "It is 2.1 ms. That time has not come, not even by n1's clock." # run: buggy 6a1c01c4fb
when stamp of n2 say "c2 begins after that, and its write gets {index} µs. Less than 8500." "Real time says x first, then y. The timestamps say y first." # run: buggy 6a1c058fd5
when choose of c3 say "c3 reads both as of {index} µs, between the two." # run: buggy 6a1c06a1c0
when answer of c3 say "c3: {value}" "It sees the later write and not the earlier one, which had been acknowledged." # run: buggy 6a1c06a1c0
when stamp of n1 say "n1 gives c1's write timestamp {index} µs and starts its commit wait." # run: fixed d409758b86
when stamp of n2 say "c2's write gets the earlier timestamp {index} µs." "c1 has no answer yet, so the two writes are concurrent and either order is correct." # run: fixed d40975c878
when answer of c1 say "c1 is answered once its timestamp has passed everywhere." # run: fixed d4097d4097
when answer of c3 say "c3's snapshot shows y but not x." "That is correct, because the write to x had not finished when c3 began." # run: fixed d4097d4097

expect c1 took 1.100ms
expect c1 stamp 8.500ms
expect c2 stamp 4.500ms
expect c3 x nothing
expect c3 y 2
expect violated timestamps follow real time
