# chapter: System design
# position: 5584
# summary: A server dies between the steps of a checkout, and leaves cards charged for orders that do not exist.
# keywords: system design, checkout, payment, stock, e-mail, dual write, partial failure, atomicity, compensation
# digest: c35ba20c4446d121 (world 3, system 1)

scenario "A checkout charges without an order"
protocol system
seed 2

part buyers users
part shop service
part db database
part payments third-party
part jobs queue
part mailer worker

table stock in db keys 20 initially 100 changes atomic
table orders in db

request buyers buy 100% -> shop for stock
on shop buy: take stock, call payments, insert orders, publish jobs
on mailer jobs: work

set buyers rate 40
set shop instances 2
set payments distribution constant

at 3s kill shop-1
at 4s restart shop-1
at 7s set buyers rate 0
end 9s

# button: "Undo the steps of a failed checkout" on shop buy failure: undo orders, undo payments, undo stock

at 1s say "Each step of a checkout commits on its own." "It reserves an item, charges the card, stores the order and queues an e-mail." # point: shop # run: this ee82fe73c6
at 3500ms say "shop-1 has died in the middle of some checkouts." "Their first steps stand, and nothing remembers that the others are missing." # point: shop # run: this ee82f44169

expect effects happen at most once
expect incomplete > 0
expect violated parts agree in the end
