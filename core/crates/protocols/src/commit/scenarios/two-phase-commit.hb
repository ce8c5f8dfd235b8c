# chapter: Atomic commit and sagas
# position: 2300
# summary: A coordinator collects a vote from each participant, so a transfer changes both accounts or neither.
# keywords: two-phase commit, 2PC, atomic commit, distributed transaction, coordinator, participant, prepare, vote, commit point, XA
# button: "Crash the coordinator" crash n1
# button: "Crash a participant" crash n3
# button: "Use three-phase commit" set variant three-phase
# digest: c947183f85bcdc00 (world 3, commit 1)

scenario "Two-phase commit"
protocol commit
nodes 3
latency 28ms..32ms
disk 10ms
client c1

at 50ms c1 transfer alice bob 100
at 500ms c1 transfer alice bob 2000
end 1500ms

when begin say "n1 asks both participants to prepare the transfer." "alice's account is on n2 and bob's is on n3. Either both balances must change, or neither." # run: this d6d1aecc0e
when prepare of n2 say "n2 locks alice's account, logs the change and votes yes." "A yes vote is a promise to commit if told to. It is sent only when the prepare record is on disk." # point: lock-alice # run: this d6d1aecc0e
when announce say "Both votes are yes, and n1 has logged the commit." "That record is the commit point. Only now does n1 tell the participants and the client." # point: log-n1 # run: this d6d1aecc0e
when commit of n3 say "The participants apply the change and release their locks." "Each acknowledges the commit. With both acknowledgements, n1 can forget the transaction." # point: alice bob # run: this d6d1aecc0e
when vote-no say "alice cannot afford the second transfer, so n2 votes no." "Any participant can veto a transaction, as long as it has not voted yes." # point: log-n2 # run: this d6d1ad6d1a
when abort of n3 say "n1 aborts T2, and n3 discards the change it had prepared." "bob's balance stays at 1100. Neither account shows any trace of T2." # point: bob # run: this d6d1ad6d1a

expect answered = 1
expect refused = 1
expect n2 balance 900
expect n3 balance 1100
