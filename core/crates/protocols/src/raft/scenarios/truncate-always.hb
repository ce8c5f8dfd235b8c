# chapter: Raft
# position: 990
# summary: A follower must truncate its log only where it conflicts, because old messages can arrive late.
# keywords: Raft, log truncation, message reordering, AppendEntries, log matching, log replication
# digest: a394fd53e82995e3 (world 3, raft 2)

scenario "Raft: a delayed AppendEntries"
protocol raft with bug truncate-always
nodes 3
seed 21
latency 20ms..40ms
client c1 at n1

hold n1->n2 append #1
at 20ms timeout n1
at 120ms crash n3
at 250ms c1 put x 1
at 330ms c1 put x 2
at 700ms deliver n1->n2 append #1
end 900ms

when crash say "n3 crashes, so the leader, n1, needs n2 for every write." "Two servers of three are still a majority." # point: n3 # run: both 832ed24604 51f9c8e141
when append say "{node} sends its first entry to n2, but the message is delayed." "When no acknowledgement arrives, n1 will send the entry again." # point: {node} # run: both 832edaa299 51f9c28be5
when commit say "n2 has stored the second copy, so index 1 is committed." "The original message is still somewhere in the network." # point: n2 # run: both 832eded232 51f9c2c64d
at 690ms say "The delayed message, with only index 1, is about to arrive." "n2 has two committed entries by now. With this bug, it truncates its log before appending, even though nothing conflicts." # run: buggy 832eded232
at 705ms say "The delayed message arrives, and n2 keeps both entries." "A follower only truncates its log where an entry conflicts with the leader's." # run: fixed 51f9c51f9c

expect answered 2 at 699ms
expect n2 log 1 1 at 699ms
expect n2 commit 2 at 699ms
expect n2 log 1
expect violated committed entries survive
