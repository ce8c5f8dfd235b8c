# chapter: Byzantine faults
# position: 3620
# summary: Both sides of a partition keep mining, and the weaker side later loses all its blocks.
# keywords: Nakamoto consensus, Bitcoin, blockchain, network partition, reorganisation, probabilistic finality, availability
# digest: 41c7e2192340114c (world 3, nakamoto 1)
# button: "Wait for 3 confirmations" set confirmations 3
# button: "Heal the partition" heal
# button: "Let n1 find a block" tell n1 mine

scenario "Longest chain: a partition heals"
protocol nakamoto
nodes 4
latency 30ms
set power 0
set confirmations 2
client c1 at n1

at 50ms partition n1 c1 | n2 n3 n4
at 100ms c1 deposit 7
at 200ms tell n2 mine
at 300ms tell n1 mine
at 400ms tell n3 mine
at 550ms tell n4 mine
at 700ms tell n1 mine
at 800ms tell n2 mine
at 950ms heal
at 1100ms tell n3 mine
end 1500ms

when partition say "A partition cuts off n1 and its client." "No miner needs a quorum, so both sides will keep adding blocks." # run: this 9135a74b21
when confirm say "c1's payment has two confirmations on n1's chain." "n1 cannot tell that the other side, with three times the hash power, is further ahead." # point: block-1-n1 # run: this 9135a51d04
when fetch say "After the partition, n1 gets a block with unknown parents." "It asks the sender for the blocks that it has missed." # run: this 9135a9135a
at 1300ms say "n1 has switched chains, and lost both of its blocks." "The confirmed payment is back in the mempool. It can be mined again, unless the coin is spent elsewhere first." # point: block-1-n1 mempool # run: this 9135a9135a

expect violated confirmed payments are final
expect n1 height 5
expect n1 mempool 1
