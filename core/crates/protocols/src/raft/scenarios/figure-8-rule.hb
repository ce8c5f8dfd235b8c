# chapter: Raft
# position: 975
# summary: A correct leader does not commit an entry from an earlier term just because a majority has it.
# keywords: Raft, Figure 8, commit rule, term, log index, log replication
# button: "Commit older entries too" bug commit-earlier-term
# digest: 96abeda1340a6357 (world 3, raft 2)

scenario "Figure 8 with Raft's commit rule"
protocol raft
nodes 5
seed 2
latency 20ms..40ms
set client-timeout 5s
log n1 1
log n2 1
log n3 1
log n4 1
log n5 1
client c1 at n1
client c2 at n5

at 20ms timeout n1
at 280ms c1 put x 1
when append of n1: partition n1 n2 | n3 n4 n5
at 380ms crash n1
at 385ms heal
at 390ms timeout n5
at 560ms c2 put x 2
when append of n5: partition n5 | n1 n2 n3 n4
at 620ms crash n5
at 625ms heal
at 630ms restart n1
at 635ms timeout n1
at 710ms timeout n1
at 775ms partition n1 n2 n3 | n4 n5
at 790ms restart n5
at 800ms timeout n5
at 980ms crash n1
at 985ms heal
at 990ms timeout n5
end 1400ms

at 0s say "This is Figure 8 of the Raft paper, with correct servers." "Watch column 2 of the logs, which is index 2. The number in a cell is not its index, but the term in which it was created." # run: this 337496a17d
when append of n1 say "(a) n1 leads term 2 and appends c1's write at index 2." "A partition lets this term-2 entry reach only n2. Two copies out of five are not a majority." # point: n1 # run: this 33749e74e2
when leader of n5 say "(b) n1 has crashed, and n5 wins term 3." "n3 and n4 voted for it, because they never saw the term-2 entry." # point: n1 # run: this 33749f2a5d
when append of n5 say "n5 appends a different entry at index 2." "This term-3 entry reaches nobody before n5 crashes too. Two entries now compete for index 2." # point: n5 # run: this 3374986437
at 785ms say "(c) n1 is back and wins term 4." "It resumes copying its old entry. The entry keeps the term in which it was created, term 2." # point: n1 # run: this 337496aa91
at 950ms say "Three servers have the term-2 entry, but n1 waits." "A leader only commits by counting copies of an entry from its current term, which is 4. So c1 gets no reply." # run: this 33749e9c03
when truncate of n2 say "(d) n5 has won term 5, and overwrites index 2." "It could win because its log ends in term 3. But the overwritten entry was never committed, so no guarantee is broken." # point: n5 # run: this 3374933749

expect n1 term 2 at 200ms
expect n1 log 1 2 at 379ms
expect n2 log 1 2 at 379ms
expect n3 log 1 at 379ms
expect leader n5 at 500ms
expect n5 term 3 at 500ms
expect n5 log 1 3 at 619ms
expect n4 log 1 at 619ms
expect n1 term 4 at 979ms
expect leader n1 at 979ms
expect n3 log 1 2 at 979ms
expect n4 log 1 at 979ms
expect leader n5
expect n5 term 5
expect n1 commit 0 at 979ms
expect answered 0 at 979ms
expect committed entries survive
