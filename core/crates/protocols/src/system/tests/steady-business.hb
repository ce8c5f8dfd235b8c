# A shop in which every request creates a key, an order and a message.
protocol system
part buyers users
part app service
part db database
part jobs queue
part biller worker
part bank third-party
table carts in db
table orders in db
request buyers buy 100% -> app for new carts
on app buy: add carts with insert orders with publish jobs
on biller jobs: call bank
set buyers rate 200
set db replicas 1
set db idempotency on
set jobs copies 2
set biller workers 64
set bank idempotency on
end 10s
expect no acknowledged write is lost
expect parts agree in the end
