# chapter: Transactions and isolation
# position: 2210
# summary: Shards that look only at their own locks never find a cycle that spans several of them.
# keywords: distributed deadlock, local wait-for graph, undetected deadlock, deadlock detection
# button: "Combine the graphs" fix
# button: "Use wound-wait" set deadlock wound-wait
# digest: 6563e8f31a2d91cc (world 3, transactions 1)

scenario "A deadlock that no shard can see"
protocol transactions with bug local-graphs-only
nodes 3
latency 10ms
disk 1ms
set control locking
set deadlock central
set accounts 3
set deadlock-timeout 100ms
client c1
client c2
client c3

at 10ms c1 begin
at 20ms c2 begin
at 30ms c3 begin
at 100ms c1 write x 1
at 100ms c2 write y 2
at 100ms c3 write z 3
at 200ms c1 write y 1
at 230ms c2 write z 2
at 260ms c3 write x 3
at 570ms c2 commit
at 630ms c1 commit
end 760ms

at 125ms say "Three transactions each lock a row on a different shard." "Each will keep its exclusive lock until it ends." # run: both 47aff8f1e2 109090923d
at 280ms say "Each now waits for the next one's row." "The three waits form a cycle, but each of them is on a different shard." # run: both 47affaa068 1090962e8d
at 400ms say "Each shard has searched its own graph and found no cycle." "To each of them it looks as if a transaction is waiting for a slow one." # point: n1 n2 n3 # run: buggy 47affaa068
at 720ms say "Nothing moves, although every server is healthy." "The rows stay locked until a time limit runs out. Detection has to look across shards." # point: c1 c2 c3 # run: buggy 47aff47aff
when victim say "The shards pool their graphs, and T3 is aborted." "The cycle is plain to see in the combined graph." # run: fixed 1090962e8d

expect violated no deadlock lasts
