# chapter: Raft
# position: 900
# summary: A leader is replaced during a long pause, then steps down and loses its uncommitted entry.
# keywords: Raft, stale leader, GC pause, process pause, term, log truncation, uncommitted entry
# digest: 16c04e8e2f4a787b (world 3, raft 2)

scenario "A paused Raft leader returns"
protocol raft
nodes 5
seed 183
latency 20ms..40ms
client c1 at n3 every 700ms put x

when append of n3: pause n3 for 900ms
end 2500ms

when leader of n3 say "{node} leads term {term}." "The client will soon send it a write." # point: {node} # run: this af7f8af7f8
when pause say "{node} pauses for garbage collection in the middle of a write." "The entry is in its log, but the messages to the followers have not been sent." # point: {node} # run: this af7f8af7f8
when election of n1 say "{node} times out and asks for votes in term {term}." "To the other servers, a pause looks exactly like a crash." # point: {node} # run: this af7f8af7f8
when leader of n1 say "{node} leads term {term}, and the client will retry there." "The same write goes into the new leader's log, as an entry of the new term." # point: {node} # run: this af7f8af7f8
when resume say "{node} resumes, still believing that it leads term 1." "The others reject its messages, because their term is higher. As soon as n3 sees term 2, it steps down." # point: {node} # run: this af7f8af7f8
at 2s say "n3 is a follower, and its old entry has been overwritten." "A leader can be replaced without knowing it. That is why an entry only commits once a majority has acknowledged it." # point: n3 # run: this af7f8af7f8

expect leader n3 at 690ms
expect n3 log 1 at 1600ms
expect n3 term 1 at 1600ms
expect leader n1 at 1600ms
expect n1 log 2 2 at 1600ms
expect n3 log 2 2 at 2s
expect n3 state follower at 2s
expect n3 term 2 at 2s
expect linearizable
