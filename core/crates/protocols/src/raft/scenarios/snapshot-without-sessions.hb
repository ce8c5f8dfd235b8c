# chapter: Raft: membership and snapshots
# position: 1200
# summary: A snapshot must record which client commands were applied, or a retry will be applied twice.
# keywords: Raft, snapshot, client session, deduplication, idempotent, exactly-once
# digest: e0beb08cf430406b (world 3, raft 2)

scenario "A Raft snapshot without client sessions"
protocol raft with bug snapshot-without-sessions
nodes 3
seed 1
latency 20ms..40ms
set heartbeat 400ms
set election-timeout 30s..60s
set client-timeout 1500ms
client c1 at n1

drop n1->c1 reply #1
at 10ms timeout n1
at 200ms c1 append x a
at 700ms tell n1 snapshot
at 750ms tell n2 snapshot
at 900ms crash n2
at 1s restart n2
at 1100ms crash n1
at 1150ms timeout n2
at 2500ms c1 get x
end 3s

when commit say "c1's append of “a” commits, but the reply is lost." "c1 will retry. The servers keep a session for each client, so that they can recognise a command that was already applied." # run: both 65c9a239fc 7387bea9aa
when snapshot say "{node} takes a snapshot that leaves out the client sessions." "The snapshot says that x = a, but not which command wrote it. n2 is about to do the same." # point: {node} # run: buggy 65c9a28628
when restart say "n2 restarts from its snapshot." "The log entries that the snapshot replaced are gone." # point: n2 # run: both 65c9a12f23 7387baf1aa
when append of n2 say "c1 retries at the new leader, n2, which has no session." "n2 treats the retry as a new command and appends it to the log again." # run: buggy 65c9ae78b1
at 2620ms say "c1 appended “a” once, but x is now “aa”." "Client sessions are part of the state machine, so they belong in the snapshot." # run: buggy 65c9a65c9a
when snapshot say "{node} takes a snapshot that includes the client sessions." "It records the last command of each client, and the result." # point: {node} # run: fixed 7387b23dab
when answer of c1 say "c1 retries at n2, which recognises the command." "n2 returns the saved result without applying the command again." # run: fixed 7387bfeca8
at 2620ms say "c1 reads x = a." "The append was applied exactly once." # run: fixed 7387b7387b

expect n2 x a at 1500ms
expect n2 x aa
expect n3 x a at 2s
expect violated all servers apply the same commands
expect violated linearizable
