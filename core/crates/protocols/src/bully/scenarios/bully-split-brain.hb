# chapter: Classic leader election
# position: 3300
# summary: A partition looks like a crash, so each side elects a leader.
# keywords: bully algorithm, split brain, network partition, synchronous system, election safety
# button: "Run without the partition" remove at 300ms partition
# digest: fa07dee46ecccd61 (world 3, bully 1)

scenario "Bully election during a partition"
protocol bully
nodes 5
latency 30ms

at 300ms partition n1 n2 n3 | n4 n5
at 1300ms heal
end 1800ms

when partition say "A partition cuts n1, n2 and n3 off from their leader." "The bully algorithm assumes that messages always arrive in time. That assumption has just failed." # run: this 219a470d00
when election of n3 say "The heartbeats have stopped, so an election begins." "From this side, the partition looks exactly as if n4 and n5 had crashed." # run: this 219a470d00
when leader say "n3 gets no answer and takes over, but n5 still leads." "Nothing stops either from acting. In Raft, only the leader with a majority could commit anything." # point: n3 n5 # run: this 219a470d00
when step-down say "The partition has healed, and n3 gives way to n5." "There is one leader again, but nothing undoes what the two of them decided in the meantime." # point: n3 # run: this 219a4219a4

expect violated one leader at a time
expect n3 follows n5
