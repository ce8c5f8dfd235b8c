# chapter: Byzantine faults
# position: 3650
# summary: A chain of easy blocks is longer than the honest chain, but contains less work.
# keywords: Nakamoto consensus, Bitcoin, blockchain, chain work, difficulty, fork choice rule, heaviest chain
# digest: 4f671dc812aad938 (world 3, nakamoto 1)
# button: "Compare chains by work" fix
# button: "Let n2 find a block" tell n2 mine

scenario "Longest chain: length is not work"
protocol nakamoto with bug length-not-work
nodes 4
latency 30ms
set power 0
set confirmations 2
client c1 at n1

at 10ms traitor n4 easy-blocks
at 50ms c1 deposit 7
at 200ms tell n4 mine
at 250ms tell n2 mine
at 350ms tell n4 mine
at 450ms tell n3 mine
at 650ms tell n4 mine
end 900ms

when withhold say "The traitor n4 secretly mines a block of low difficulty." "It takes a quarter of the usual work, and pays coin 7 back to n4." # point: block-1-n4 # run: both 704f420488 30a1b7f445
when confirm say "c1 accepts its payment after two normal blocks." "Together they contain 8 units of work." # run: both 704f4b4dea 30a1b8a2c8
when publish say "n4 publishes three blocks, with only 3 units of work." "The bug is that nodes count blocks, so they will switch to this chain." # point: block-3-n4 # run: buggy 704f4704f4
when fork of n1 say "n4's chain is longer, but n1 stays where it is." "It has 3 units of work against 8. The longest chain means the one with the most work." # run: fixed 30a1b30a1b

expect violated nodes follow the most work
expect violated confirmed payments are final
