# chapter: Clock uncertainty
# position: 520
# summary: Every write waits for twice the clock uncertainty, so better clocks make a faster database.
# keywords: commit wait, write latency, throughput, clock uncertainty, TrueTime, Spanner
# button: "Use 1 ms uncertainty" set uncertainty 1ms
# button: "Read 10 ms in the past" set staleness 10ms
# digest: 74258e1f2dc4491d (world 3, commit-wait 1)

scenario "The cost of commit wait"
protocol commit-wait
nodes 1
seed 1
latency 500us
disk 100us
set uncertainty 4ms
client c1
client c2
client c3

at 1ms c1 put x 1
at 1ms c2 put x 2
at 1ms c3 put x 3
at 12ms c1 get x
end 23ms

when stamp say "Three writes arrive together and get their timestamps." "They are on disk 0.1 ms later, but n1 cannot acknowledge them yet." # point: order # run: this dff383ba33
when commit say "n1 has waited 8 ms, twice the clock uncertainty." "The timestamp was 4 ms ahead of n1's clock, and the clock must get 4 ms past it before n1 can be sure." # point: n1 # run: this dff383ba33
when answer of c3 say "All three writes finish after about 9 ms." "They waited in parallel, so here the commit wait adds latency but does not limit throughput." # run: this dff383ba33
when hold say "A read at the timestamp 16 ms has to wait too." "Until that time has certainly passed, a new write could still get an earlier timestamp." # point: c1-read # run: this dff38dff38
when serve say "After 7.5 ms, n1 can safely answer the read." "Better clocks shorten both waits. With an uncertainty of 1 ms, a write would wait only 2 ms." # run: this dff38dff38

expect c1 took 9.001ms at 11ms
expect c2 took 9.002ms at 11ms
expect c3 took 9.003ms at 11ms
expect n1 waited 8.003ms at 11ms
expect c3 stamp 5.502ms
expect c1 took 8.501ms
expect c1 x 3
