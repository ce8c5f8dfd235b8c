# chapter: Atomic commit and sagas
# position: 2355
# summary: The card is declined, so a compensating transaction puts the reserved item back.
# keywords: saga, compensating transaction, compensation, backward recovery, rollback, semantic undo
# button: "Raise the card's limit" set funds 300
# button: "Make inventory fail" tell n2 fail
# digest: ac5ceec2bad474f6 (world 3, saga 1)

scenario "Compensating transactions"
protocol saga
nodes 4
latency 28ms..32ms
disk 10ms
set stock 5
set funds 100
client c1

at 50ms c1 order 250
end 600ms

when execute of n2 say "Inventory reserves an item, and the stock drops to 4." "This local transaction has committed, so it can no longer be rolled back." # point: inventory # run: this d62cbd62cb
when reject say "The card cannot cover 250, so payments declines it." "The order cannot complete, and the reservation has to be undone." # point: charge # run: this d62cbd62cb
when compensate say "Inventory releases the item, and the stock is 5 again." "This compensating transaction is a new transaction with the opposite effect. The application has to supply it." # point: release # run: this d62cbd62cb
when answer say "Nothing is left in effect, so the order is cancelled." "A saga ends with all of its steps done, or with all that it did compensated." # point: order-1 # run: this d62cbd62cb

expect refused = 1
expect n2 stock 5
expect n3 card 100
