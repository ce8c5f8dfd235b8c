# chapter: Atomic commit and sagas
# position: 2305
# summary: The coordinator crashes after the votes, and the participants must keep their locks until it returns.
# keywords: two-phase commit, 2PC, blocking, in doubt, uncertainty period, coordinator failure, cooperative termination protocol, recovery
# button: "Restart the coordinator" restart n1
# button: "Abort on timeout instead" bug abort-on-timeout
# button: "Use three-phase commit" set variant three-phase
# digest: 2126b36893ff396b (world 3, commit 1)

scenario "Two-phase commit blocks"
protocol commit
nodes 3
latency 28ms..32ms
disk 10ms
set client-timeout 1s
client c1
client c2

at 20ms c1 transfer alice bob 100
at 260ms c1 transfer alice bob 300
at 371ms crash n1
at 450ms c2 read alice
at 1s restart n1
end 1500ms

at 335ms say "Both participants have voted yes on T2." "Each has locked its account and is now in doubt: it may neither commit nor abort by itself." # point: lock-alice lock-bob # run: this bdb85abbf3
when crash say "The coordinator crashes after the votes. T2 is stuck." "n1 has written its decision to commit, but has not sent it to anyone." # point: log-n1 # run: this bdb85849c2
when wait say "c2's read of alice's balance has to wait for the lock." "The balance is either 900 or 600, and n2 does not know which." # point: lock-alice # run: this bdb8531f72
when inquire of n3 say "The participants time out and ask for the decision." "A peer could help if it knew the decision or had not voted yet. Here both are in doubt." # run: this bdb8531f72
when blocked say "Nobody can answer, so n2 and n3 keep their locks." "This is why two-phase commit is called a blocking protocol. One crashed node stops the healthy ones." # point: lock-alice lock-bob # run: this bdb8531f72
when recover say "n1 restarts and finds the commit record in its log." "It sends Commit to every participant until each has acknowledged it." # point: log-n1 # run: this bdb85bdb85
when answer of c2 say "T2 commits, and the read finally returns {value}." "The transfer was atomic, but both accounts were unavailable for as long as n1 was down." # run: this bdb85bdb85

expect n2 lock T2 at 950ms
expect answered 3
expect n2 balance 600
expect n3 balance 1400
