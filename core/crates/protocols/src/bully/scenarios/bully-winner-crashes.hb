# chapter: Classic leader election
# position: 3310
# summary: A node that has given way needs a second timeout, in case the winner crashes.
# keywords: bully algorithm, timeout, crash during election, liveness
# button: "Add the second timeout" fix
# digest: 67fdf9cab053bb84 (world 3, bully 1)

scenario "Bully: the winner crashes before it announces"
protocol bully with bug no-second-timeout
nodes 5
latency 30ms

at 100ms crash n5
at 200ms timeout n1
at 310ms crash n4
end 2100ms

when election of n1 say "The leader has crashed, and n1 starts an election." "n4 is the highest live node, so it should win." # run: both b349b3b598 10ffbf797f
when crash of n4 say "n4 has answered the others, and now it crashes too." "n1, n2 and n3 have given way, and are waiting for its Coordinator message." # point: n4 # run: both b349bb349b 10ffb10ffb
at 1s say "n1, n2 and n3 are still waiting." "The bug is that they wait without a timeout, so nobody will ever start another election." # point: n1 n2 n3 # run: buggy b349bb349b
when no-winner say "No winner has appeared, so {node} starts again." "An answer only proves that a node was alive when it sent it." # run: fixed 10ffb10ffb
when leader say "n3 wins the second election." "Bully needs two timeouts: one for the answers, and one for the winner's announcement." # run: fixed 10ffb10ffb

expect violated every node learns who leads
expect no leader
