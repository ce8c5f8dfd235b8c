# chapter: Classic leader election
# position: 3380
# summary: Two nodes with the same ID each mistake the other's message for their own.
# keywords: ring election, Chang-Roberts algorithm, unique identifiers, symmetry breaking, anonymous ring
# button: "Break ties by address" fix
# digest: c06b1cfe5e25f442 (world 3, ring 1)

scenario "Ring election: two nodes share an ID"
protocol ring with bug equal-ids
nodes 5
latency 30ms
set n1 id 82

at 100ms timeout n1 n3
end 600ms

when election of n3 say "n1 and n3 both have ID 82, and both start an election." "This can happen when a machine is cloned together with its configuration." # point: n1 n3 # run: both 9f0199f019 8280c8280c
when leader of n3 say "n3 receives n1's ID, and takes it for its own." "n1 is about to make the same mistake. The algorithm depends on IDs being unique." # point: n3 # run: buggy 9f0199f019
when discard say "n3 sees that this 82 came from n1, and discards it." "Each message also carries its origin's address, and the higher address wins a tie." # run: fixed 8280c8280c
when leader say "n3 wins, and is the only leader." "Something must tell nodes apart, or no deterministic algorithm can single one of them out." # run: fixed 8280c8280c

expect violated one leader at a time
