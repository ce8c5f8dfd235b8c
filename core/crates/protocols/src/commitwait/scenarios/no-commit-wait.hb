# chapter: Clock uncertainty
# position: 510
# summary: Without the commit wait, a snapshot can contain a later write and miss an earlier one.
# keywords: commit wait, external consistency, clock skew, causal reverse, Spanner, TrueTime
# button: "Add the commit wait" fix
# digest: 430e4a03513b394c (world 3, commit-wait 1)

scenario "Skipping the commit wait"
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

when step of n1 say "n1's clock is 3 ms fast, and n2's is 3 ms slow." "Both are within the uncertainty bound of 4 ms." # run: both 6a1c0b0490 d4097fb95e
when stamp of n1 say "n1 gives c1's write the timestamp 8.5 ms." "It skips the commit wait, and replies as soon as the write is on disk." # point: x=1 # run: buggy 6a1c01c4fb
when answer of c1 say "c1's write is acknowledged after only 1.1 ms." "The true time is 2.1 ms, so the write's timestamp is still in the future." # run: buggy 6a1c01c4fb
when stamp of n2 say "c2 writes next, but gets the lower timestamp 4.5 ms." "In real time, x was written before y. The timestamps say the opposite." # point: y=2 x=1 # run: buggy 6a1c058fd5
when choose of c3 say "c3 reads x and y at the timestamp 8.2 ms." "That lies between the timestamps of the two writes." # point: c3-read # run: buggy 6a1c06a1c0
when answer of c3 say "c3 sees the later write, y=2, but not the earlier one." "x=1 was acknowledged before y=2 began, so the database was never in this state." # point: c3-read # run: buggy 6a1c06a1c0
when stamp of n1 say "n1 gives c1's write the timestamp 8.5 ms, and waits." "It will not reply until that timestamp has certainly passed." # point: x=1 # run: fixed d409758b86
when stamp of n2 say "c2's write gets the lower timestamp 4.5 ms." "c1 has no reply yet, so the two writes overlap and either order is correct." # run: fixed d40975c878
when answer of c1 say "c1 gets its reply after the commit wait." "Any write that begins from now on gets a higher timestamp." # run: fixed d4097d4097
when answer of c3 say "c3's snapshot shows y but not x." "That is correct, because the write to x had not finished when c3 began." # run: fixed d4097d4097

expect c1 took 1.100ms
expect c1 stamp 8.500ms
expect c2 stamp 4.500ms
expect c3 x nothing
expect c3 y 2
expect violated timestamps follow real time
