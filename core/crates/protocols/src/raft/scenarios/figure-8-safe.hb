# chapter: Raft
# position: 980
# summary: Once an entry from the leader's current term is on a majority, it commits every entry before it too.
# keywords: Raft, Figure 8, commit rule, indirect commit, no-op entry, election restriction, leader completeness
# digest: 13a350cb0ee83bc2 (world 3, raft 2)

scenario "Figure 8: the safe case"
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
client c3 at n1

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
at 930ms c3 put y 3
at 960ms timeout n5
at 1100ms crash n1
at 1105ms heal
at 1110ms timeout n5
at 1210ms timeout n2
end 1600ms

at 0s say "This run ends in case (e) of the Raft paper's Figure 8." "Each column of the logs is an index. The number in a cell is the term in which that entry was created." # run: this 1508d2efaf
when append of n1 say "(a) n1 leads term 2 and appends c1's write at index 2." "A partition lets this term-2 entry reach only n2." # point: n1 # run: this 1508d99229
when append of n5 say "(b) n5 leads term 3 and appends a rival entry at index 2." "This term-3 entry reaches nobody before n5 crashes." # point: n5 # run: this 1508d88260
at 925ms say "(c) n1 leads term 4 and has copied its old entry to n3." "Three servers have the term-2 entry, but it is not committed: n5 could still win an election and overwrite it." # point: n1 # run: this 1508db4ff1
at 975ms say "(e) n1 appends c3's write at index 3, in term 4." "This entry is from n1's current term, so n1 may commit it by counting copies." # point: n1 # run: this 1508da7502
when commit of n1 say "The term-4 entry is on a majority, so n1 commits it." "That also commits every entry before it, including c1's write at index 2." # run: this 1508da7502
at 1110ms say "n1 has crashed again, and n5 asks for votes." ask "n5's log ends in term 3. Can it win and overwrite index 2?" "Yes" "No" # point: n1 # run: this 1508d33607
at 1200ms say "n2 and n3 have refused, so n5 cannot get a majority." "Every majority includes a server with the term-4 entry, and that server will not vote for a log that ends in term 3." bears out "No" # point: n2 n3 # run: this 1508d33607
when truncate of n5 say "n2 is the new leader, and n5's rival entry is overwritten." "c1's write survives at index 2, as it will under every future leader." # point: n2 # run: this 1508d1508d

expect n3 log 1 2 at 925ms
expect n5 log 1 3 at 925ms
expect n1 commit 0 at 925ms
expect n1 log 1 2 4 at 975ms
expect n1 commit 3 at 1099ms
expect n3 log 1 2 4 at 1099ms
expect no leader at 1200ms
expect leader n2
expect n5 log 1 2 4
expect committed entries survive
expect linearizable
