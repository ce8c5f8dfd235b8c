# chapter: Clock uncertainty
# position: 590
# summary: A server must recover its highest timestamp from disk before it issues another one.
# keywords: monotonic timestamps, crash recovery, clock step, Spanner
# button: "Recover the timestamp" fix
# digest: bdc6ceee72d53a34 (world 3, commit-wait 1)

scenario "Timestamps that go back after a restart"
protocol commit-wait with bug forget-timestamp
nodes 1
seed 1
latency 500us
disk 100us
set uncertainty 4ms
client c1
client c2
client c3

at 0s step n1 by 4ms
at 1ms c1 put x 1
at 2ms kill n1
at 3ms step n1 by -8ms
at 4ms restart n1
at 5ms c2 put x 2
at 15ms c3 get x
end 30ms

when stamp say "c1's write, x=1, gets the timestamp 9.5 ms." "n1's clock is 4 ms fast, which is just within the bound." # run: both b8d26c7099 4767ac6433
when kill say "n1's process dies during the commit wait." "The write is on disk, but c1 has no reply yet." # run: both b8d26c822a 4767a6280e
when restart say "n1 restarts with a clock that is now 4 ms slow." "It recovers its data, but not the highest timestamp that it has issued." # run: buggy b8d265ba64
when answer of c2 say "c2's write, x=2, finishes with the timestamp 5.5 ms." "It arrived after c1's write, but it is ordered before it." # point: x=2 # run: buggy b8d265d039
when answer of c3 say "c3 reads x=1, the older value." "c2's write was acknowledged, but the earlier write hides it." # point: c3-read # run: buggy b8d26b8d26
when restart say "n1 restarts with a clock that is now 4 ms slow." "It reads the highest timestamp that it has issued from its disk." # run: fixed 4767a71ab1
when answer of c2 say "c2's write gets the timestamp 9.501 ms, just above c1's." "The later write has the higher timestamp, although the clock went back." # point: x=2 # run: fixed 4767a4767a
when answer of c3 say "c3 reads x=2, the latest write." "A server's timestamps must keep increasing across restarts." # point: c3-read # run: fixed 4767a4767a

expect c2 stamp 5.500ms
expect c3 x 1
expect violated a server's timestamps increase
