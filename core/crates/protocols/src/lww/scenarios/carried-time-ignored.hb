# chapter: Physical clocks
# position: 480
# summary: A hybrid logical clock preserves causality only if it advances past every timestamp that it receives.
# keywords: hybrid logical clock, HLC, causality, last write wins, lost update
# button: "Advance the hybrid clock" fix
# digest: 66e55a47373b1ade (world 3, lww 1)

scenario "A hybrid clock that ignores incoming timestamps"
protocol lww with bug ignore-carried-time
nodes 3
seed 1
latency 200us
disk 100us
set stamps hlc
client c1 at n1
client c2 at n3

at 500us step n1 by 3ms
at 1ms c1 put x 1
at 2ms c2 get x
at 3ms c2 put x 2
end 5ms

when step say "n1's wall clock is 3 ms ahead of the others." "The replicas use hybrid logical clocks, which should make this skew harmless." # point: n1 # run: both 5af546fb91 6ab378cf6d
when answer of c2 say "c2 reads x=1, which has a timestamp of 4.2 ms." "c2 will send that timestamp along with its next write." # run: both 5af545ceb2 6ab37a81e6
when drop of n3 say "n3 ignores c2's timestamp, so x=2 gets 3.2 ms and loses." "A hybrid clock that ignores incoming timestamps is no better than a wall clock." # point: n3.1-at-n3 # run: buggy 5af545af54
at 4ms say "n3 has given x=2 a higher timestamp, so the write wins." "A hybrid clock advances past every timestamp that it sees." # run: fixed 6ab376ab37

expect n3 x 1
expect violated a write beats what its client read
expect violated a later write is not dropped
