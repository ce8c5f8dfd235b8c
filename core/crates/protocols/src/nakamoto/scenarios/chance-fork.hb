# chapter: Byzantine faults
# position: 3610
# summary: Two miners find a block at almost the same time, and the next block settles the tie.
# keywords: Nakamoto consensus, Bitcoin, blockchain, fork, stale block, orphan block, reorganisation
# digest: 14763ffbad547f9b (world 3, nakamoto 1)
# button: "Let n2 find a block" tell n2 mine
# button: "Use a faster network" latency 5ms

scenario "Longest chain: a fork by chance"
protocol nakamoto
nodes 4
latency 30ms
set power 0

at 100ms tell n1 mine
at 300ms tell n2 mine
at 315ms tell n4 mine
at 600ms tell n4 mine
end 900ms

when mine of n2 say "n2 finds block 2." "Miners in this run find blocks at scripted times. Normally those times are random." # point: block-2-n2 # run: this 86f8b8dd8e
when mine of n4 say "n4 finds another block 2 before it hears of n2's." "Such forks are more common the longer a block takes to spread, compared with the time between blocks." # point: block-2-n4 # run: this 86f8b669a4
when fork of n1 say "n1 has both blocks, and stays with the first that it saw." "Both branches are valid and have equal work, so the miners are split between them." # point: block-2-n2 block-2-n4 # run: this 86f8b669a4
when reorganise say "n4 has extended its branch, so the others switch to it." "This is a reorganisation. n2's block was valid, but it is no longer part of the history." # point: block-3-n4 # run: this 86f8b86f8b

expect n1 tip-miner n2 at 500ms
expect n2 height 3
expect n2 tip-miner n4
