# chapter: Byzantine faults
# position: 3660
# summary: Two software versions disagree about one block, and the chain splits as Bitcoin's did in 2013.
# keywords: Nakamoto consensus, Bitcoin, blockchain, hard fork, BIP 50, consensus rules, version skew
# digest: c44001979acda3f1 (world 3, nakamoto 1)
# button: "Use the same rules" fix
# button: "Let n1 find a block" tell n1 mine

scenario "Longest chain: two versions, two chains"
protocol nakamoto with bug two-rule-sets
nodes 4
latency 30ms
set power 0
set confirmations 2
client c1 at n1
client c2 at n2

at 50ms c1 deposit 7
at 60ms c2 deposit 8
at 250ms tell n1 mine
at 400ms tell n2 mine
at 550ms tell n3 mine
at 700ms tell n1 mine
at 850ms tell n4 mine
end 1100ms

when mine say "n1 mines a block with two payments." "It is valid, but larger than any block before it." # point: block-1-n1 # run: both d8a95ca179 8dfd527466
when mine of n2 say "n2 and n4 have rejected it, and start their own chain." "Their older version has a size limit that nobody intended. A database limit split Bitcoin in this way in March 2013." # point: block-1-n2 # run: buggy d8a952c5b6
at 1s say "The network is healthy, but the fork does not heal." "More work cannot win over a node that considers the chain invalid. A coin can now be spent once on each side." # run: buggy d8a95d8a95
when confirm say "All nodes accept the block, and there is one chain." "Every rule about validity is part of the protocol, even an accidental one." # run: fixed 8dfd51e891

expect violated no valid block is rejected
expect n1 height 3
expect n2 height 2
