# chapter: Byzantine faults
# position: 3630
# summary: A traitor mines a secret chain, and uses it to take back a confirmed payment.
# keywords: Nakamoto consensus, Bitcoin, blockchain, double spend, 51% attack, secret mining, confirmation, probabilistic finality
# digest: 162a9dcceaed8274 (world 3, nakamoto 1)
# button: "Wait for 6 confirmations" set confirmations 6
# button: "Give n4 10% of the power" set traitor-share 10

scenario "Longest chain: a double spend"
protocol nakamoto
nodes 4
seed 162
latency 30ms
set confirmations 2
set traitor-share 30
client c1 at n1

at 10ms traitor n4 secret-chain
at 50ms c1 deposit 7
end 4500ms

when attack say "n4, a traitor, has paid c1 and starts a secret chain." "It has 30% of the hash power. In its own chain, coin 7 will go back to n4." # point: n4 # run: this d95b6d95b6
when withhold say "n4 finds a block, and tells nobody." "If it published now, c1 would see the conflict and keep the goods." # point: block-1-n4 # run: this d95b6d95b6
when confirm say "The payment has two confirmations, so c1 accepts it." "c1 hands over the goods. It cannot see the secret chain." # point: block-1-n1 # run: this d95b6d95b6
when publish say "n4 has been lucky, and publishes its longer chain." "All its blocks are valid, so the loyal nodes must switch. More confirmations would have made this less likely." # point: block-3-n4 # run: this d95b6d95b6

expect answered 1
expect violated confirmed payments are final
