# chapter: Raft
# position: 890
# summary: A leader that is cut off from the majority still believes that it leads, but cannot commit anything.
# keywords: Raft, network partition, split brain, quorum, stale leader, log truncation, CAP theorem
# digest: d9c5964885208a20 (world 3, raft 2)

scenario "A Raft leader in a minority partition"
protocol raft
nodes 5
seed 694
latency 20ms..40ms
client c1 at n3 every 250ms put x
client c2 at n1 every 250ms put x

at 1012ms partition n3 n4 c1 | n1 n2 n5 c2
at 2200ms heal

when leader of n3 say "{node} leads term {term}, and two clients write through it." "Each write commits once three of the five servers have it on disk." # point: {node} # run: this f11a68d02b
when partition say "A partition leaves the leader with only one follower." ask "What happens to the writes that n3 receives now?" "They are committed" "They wait" "They are refused" # run: this f11a62c47d
when election of n1 say "{node} times out and asks for votes in term {term}." "Its side of the partition has three servers, which is just enough for a majority." # point: {node} # run: this f11a62c47d
when leader of n1 say "There are now two leaders, but only one can commit." "n3 still leads term 1, with two servers of five. {node} leads term {term}, with three." # run: this f11a62c47d
when commit of n1 say "{node} commits index {index}, while n3 commits nothing." "On the majority side, c2 gets replies again. On the minority side, c1 keeps waiting." bears out "They wait" # point: {node} # run: this f11a62c47d
when truncate of n3 say "The partition has healed, and {node} truncates its log." "Its last entry was never committed, and c1 was never told that it was. c1 retries the write at the new leader." # run: this f11a6f11a6
end 2800ms

expect leader n3 at 2199ms
expect n3 term 1 at 2199ms
expect n3 commit 6 at 1100ms
expect n3 commit 6 at 2199ms
expect n3 log 1 1 1 1 1 1 1 at 2199ms
expect leader n1 at 2199ms
expect n1 term 2 at 2199ms
expect n1 commit 10 at 2199ms
expect n3 state follower
expect n3 term 2
expect linearizable
