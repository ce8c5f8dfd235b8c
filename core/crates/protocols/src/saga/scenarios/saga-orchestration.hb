# chapter: Atomic commit and sagas
# position: 2350
# summary: An orchestrator runs an order as three local transactions, each of which commits at once.
# keywords: saga, orchestration, orchestrator, local transaction, long-running transaction, microservices, workflow
# button: "Let the card be declined" set funds 10
# button: "Make shipping fail" tell n4 fail
# button: "Use choreography" set style choreography
# digest: a84db664be05a480 (world 3, saga 1)

scenario "An orchestrated saga"
protocol saga
nodes 4
latency 28ms..32ms
disk 10ms
set stock 5
set funds 100
client c1

at 50ms c1 order 30
end 1s

when begin say "The orchestrator logs the order and starts its saga." "The order needs three services, each with its own database. No transaction spans them." # point: n1 # run: this 7a3827a382
when execute of n2 say "Inventory reserves an item and commits at once." "It keeps no lock and waits for no decision. Other orders already see a stock of 4." # point: reserve # run: this 7a3827a382
when execute of n3 say "Payments charges 30 to the card." "The orchestrator logs each step before it requests it, so it can carry on after a crash." # point: charge # run: this 7a3827a382
when execute of n4 say "Shipping sends the parcel." "This step cannot be undone, so it comes last, when nothing after it can fail." # point: ship # run: this 7a3827a382
when answer say "All three steps are done, and the order is complete." "Had a step failed, the orchestrator would have undone the earlier ones." # point: order-1 # run: this 7a3827a382

expect answered 1
expect n2 stock 4
expect n3 card 70
expect n4 parcels 1
