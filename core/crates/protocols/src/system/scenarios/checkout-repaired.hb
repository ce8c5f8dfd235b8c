# chapter: System design
# position: 5585
# summary: One transaction stores the order with its message, and workers retry the rest until it is done.
# keywords: system design, checkout, transactional outbox, transaction, idempotency key, dual write, at least once
# digest: 78474fc09e304b12 (world 3, system 1)

scenario "A checkout with an outbox"
protocol system

part buyers users
part shop service
part db database
part payments third-party
part jobs queue
part biller worker
part mailer worker

table stock in db keys 20 initially 100 changes atomic
table orders in db

request buyers buy 100% -> shop for stock
on shop buy: take stock with insert orders with publish jobs
on biller jobs: call payments
on mailer jobs: work

set buyers rate 40
set shop instances 2
set payments distribution constant
set payments idempotency on

at 3s kill shop-1
at 4s restart shop-1
at 7s set buyers rate 0
end 9s

# button: "Kill the biller" at 5s kill biller; at 5500ms restart biller

at 1s say "A checkout is one transaction." "It takes the item, and stores the order with a message. A worker then charges the card." # point: db # run: this 51e3d4abde
at 3500ms say "shop-1 has died, but no checkout is half done." "A checkout has either committed, and the workers finish it, or it has changed nothing." # point: shop # run: this 51e3db399c

expect effects happen at most once
expect every message is processed
expect parts agree in the end
