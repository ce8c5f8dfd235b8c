# chapter: Byzantine faults
# position: 3640
# summary: Two clients accept the same coin, because neither waits for a block.
# keywords: Nakamoto consensus, Bitcoin, blockchain, zero-confirmation, race attack, double spend, mempool
# digest: 7d9c6e73ad42a4af (world 3, nakamoto 1)
# button: "Wait for confirmations" fix

scenario "Longest chain: accepting without confirmations"
protocol nakamoto with bug no-confirmations
nodes 4
latency 30ms
set power 0
client c1 at n1
client c2 at n3

at 100ms c1 deposit 7
at 110ms c2 deposit 7
at 300ms tell n3 mine
at 450ms tell n2 mine
at 600ms tell n4 mine
end 900ms

when request of c2 say "Someone pays both c1 and c2 with coin 7." "Each client's node sees its own payment first, and ignores the other." # point: c1 c2 # run: both bcf2f131eb 22a831cf47
when confirm of n1 say "n1 confirms c1's payment before it is in any block." "n3 is about to do the same for c2. Only the chain can decide between the two payments." # run: buggy bcf2f131eb
when mine say "n3's block gives coin 7 to c2." "A valid chain can contain only one of the two payments." # point: block-1-n3 # run: both bcf2f4a26c 22a8334511
when refuse say "After three blocks, n1 tells c1 that it was not paid." "Only c2 accepts the coin. Waiting has cost time, but no goods." # run: fixed 22a8322a83

expect violated confirmed payments are final
expect answered 2
