# chapter: Byzantine faults
# position: 3600
# summary: Miners add blocks at random, and a payment counts once three blocks confirm it.
# keywords: Nakamoto consensus, Bitcoin, blockchain, proof of work, mining, confirmation, longest chain
# digest: 015d68dfaddacc07 (world 3, nakamoto 1)

scenario "Nakamoto consensus: the longest chain"
protocol nakamoto
nodes 4
seed 18
latency 30ms
client c1 at n1

at 50ms c1 deposit 7
end 2500ms

when request say "c1 has been paid with coin 7, and tells its node." "The node passes the payment on to all miners. c1 will not hand over the goods until it is confirmed." # run: this df865df865
when mine say "{node} finds a proof of work, and broadcasts block 1." "Mining is a lottery in which hash power buys the tickets. This block contains the payment." # run: this df865df865
when extend of n1 say "n1 checks the block and adds it to its chain." "The payment has one confirmation. All miners now try to find a block that extends this one." # run: this df865df865
when confirm say "The payment has three confirmations, so c1 accepts it." "Nobody has voted. To undo the payment, someone would have to build a chain with more work than this one." # run: this df865df865

expect answered 1
expect confirmed payments are final
