# chapter: Physical clocks
# position: 420
# summary: With 3 ms of clock skew, a later write gets an earlier timestamp and is silently dropped.
# keywords: last write wins, LWW, clock skew, lost update, lost write, data loss, Cassandra
# button: "Use hybrid clocks" set stamps hlc
# button: "Give n1 a correct clock" remove at 500us step
# button: "Use version vectors" set stamps vector
# digest: 363d542f59319f21 (world 3, lww 1)

scenario "Last write wins with clock skew"
protocol lww
nodes 3
seed 1
latency 200us
disk 100us
client c1 at n1
client c2 at n3
client c3 at n2

at 500us step n1 by 3ms
at 1ms c1 put x 1
at 2ms c2 get x
at 3ms c2 put x 2
at 4ms c3 get x
end 5ms

when step say "n1's clock is 3 ms ahead of the others." "That much clock skew is normal, even with NTP." # point: n1 # run: this 21937c54ff
when write of n1 say "n1 accepts x=1 and gives it the timestamp 4.2 ms." "The true time is 1.2 ms. n1 sends the write and its timestamp to n2 and n3." # point: n1.1-at-n1 # run: this 219378813d
when answer of c2 say "c2 reads x=1 from n3, and is about to write x=2." ask "Which value will the replicas keep?" "x=1" "x=2" # run: this 21937c571e
when drop of n3 say "n3 gives x=2 the timestamp 3.2 ms, and drops it." "The highest timestamp wins, and the older write has 4.2 ms." bears out "x=1" # point: n3.1-at-n3 # run: this 21937ef8a2
when answer of c3 say "c3 reads x=1, although c2's write was acknowledged." "The write is lost on every replica, and no client has seen an error." # run: this 2193721937

expect answered 4
expect n1 x 1
expect n2 x 1
expect n3 x 1
expect violated a write beats what its client read
expect violated a later write is not dropped
