# chapter: Start here
# position: 10
# summary: How four machines notice that their leader is dead, choose another, and lose nothing.
# keywords: failover, leader election, election timeout, crash
# digest: b2a91a79dc3c85b2 (world 3, raft 2)

scenario "The leader dies"
protocol raft
nodes 5
seed 2045
latency 20ms..40ms
client c1 at n5 every 100ms put x

at 900ms crash leader
at 1600ms restart all

when election again say "{node} asks for votes in term {term}." "It votes for itself and needs two more. Each machine votes once in a term." # run: similar bb07d1ca29
when election of n1 say "{node} asks for votes in term {term}." ask "It needs two more votes. Can it win without a write that c1 was told is done?" "No" "Yes" # run: similar bb07d1ca29
when leader again say "{node} leads term {term}. Nothing committed was lost." "A voter refuses a log that is behind its own, so the winner has every committed write." bears out "No" # run: similar bb07d1ca29
when leader say "Five machines keep one log. {node} leads." "This is Raft itself, compiled from Rust, not a cartoon of it. Break it: what you do becomes a line of the text." # run: similar bb07d1ca29
when answer say "A write counts once three of five have it on disk." "At the next write, follow a square from the leader to the others, and its tick back." # run: similar bb07d1ca29
when crash again say "{node} is dead. Nobody knows yet." "To the others it is silence. The rings are their patience with a leader: who runs out first asks for votes." # run: similar bb07d1ca29
when restart of n3 say "{node} is back. Its disk still has its log." "The next heartbeat tells it the term. What it missed is sent to it." # run: similar bb07d1ca29
at 1925ms say "Your turn." "Crash, pause, cut. Undo takes it back. Share sends exactly this run." # run: any

expect one leader per term
expect linearizable
