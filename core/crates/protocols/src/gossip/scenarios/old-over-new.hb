# chapter: Gossip
# position: 270
# summary: Updates arrive in any order, so a node must compare their stamps before it replaces a value.
# keywords: last write wins, Lamport clock, timestamp, stale update, message reordering, gossip protocol
# button: "Keep the higher stamp" fix
# button: "Set x to 3" c1 tell x 3
# digest: 753fff269af47c91 (world 3, gossip 1)

scenario "Gossip: an old update overwrites a new one"
protocol gossip with bug old-over-new
nodes 2
seed 1
latency 40ms
disk 1ms
set exchange push
client c1 at n1

delay n1->n2 push #2 by 400ms
at 30ms c1 tell x 1
at 270ms c1 tell x 2
end 900ms

when tell say "n1 sets x = 1, with stamp 1." "A stamp is a logical timestamp. It tells the nodes which of two updates is newer." # point: n1 # run: both bc22604ef3 1e2a0d485d
when learn of n2 say "n2 receives x = 1 and starts to spread it too." "With only two nodes, n2 pushes the update back to n1 in every round." # point: n2 # run: both bc22604ef3 1e2a0d485d
at 315ms say "n1 sets x = 2, with stamp 2." "n2 has not heard of this yet, and another push of x = 1 is already on its way to n1." # point: n1 # run: both bc226bc226 1e2a01e2a0
at 360ms say "n1 receives the old x = 1, and overwrites x = 2 with it." "The bug is that a node keeps whichever update arrives last, even if its stamp is lower." # point: n1 # run: buggy bc226bc226
at 700ms say "Both nodes have x = 1, and the newer value is lost." "The order of arrival says nothing about which update is newer. Only the stamps do." # run: buggy bc226bc226
at 360ms say "n1 receives the old x = 1 and ignores it." "Stamp 1 is lower than the stamp 2 that n1 already has." # point: n1 # run: fixed 1e2a01e2a0
at 700ms say "Both nodes have x = 2, even after a long-delayed x = 1." "The highest stamp always wins, so the nodes converge whatever the order of the messages." # run: fixed 1e2a01e2a0

expect violated newer values are never replaced
