# chapter: Atomic commit and sagas
# position: 2325
# summary: An extra round tells every participant that all votes were yes before any of them commits.
# keywords: three-phase commit, 3PC, pre-commit, non-blocking commit, atomic commit, Skeen
# figure: messages
# button: "Crash the coordinator" crash n1
# button: "Use two-phase commit" set variant two-phase
# digest: 5a1d550efa5d8aaa (world 3, commit 1)

scenario "Three-phase commit"
protocol commit
nodes 3
latency 28ms..32ms
disk 10ms
set variant three-phase
set timeout 150ms
set client-timeout 1s
client c1

at 50ms c1 transfer alice bob 100
end 1200ms

when prepare say "The participants vote, as in two-phase commit." "Each locks its account, logs the change and votes yes." # run: this 5012750127
when pre-commit say "n1 sends PreCommit instead of Commit." "A pre-committed participant knows that every vote was yes, but it does not apply the change yet." # point: n1 # run: this 5012750127
when announce say "Both participants have pre-committed, so n1 commits." "Nobody commits while a running participant is still unsure of the votes. That lets survivors decide without n1." # run: this 5012750127
when forget say "The transfer is complete after three round trips." "It took six messages for each participant, where two-phase commit takes four." # run: this 5012750127

expect answered 1
expect n2 balance 900
expect n3 balance 1100
