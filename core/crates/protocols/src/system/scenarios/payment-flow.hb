# chapter: System design
# position: 5520
# summary: Retries hide a payment provider's lost replies, and idempotency keys keep them from charging twice.
# keywords: system design, payment, checkout, retry, idempotency key, double charge, third party, exactly once
# digest: 15645bd92d5206ef (world 3, system 1)

scenario "A payment flow with retries"
protocol system

part buyers users
part gateway balancer
part checkout service
part payments third-party
part orders database

request buyers pay 100% -> gateway -> checkout
on checkout pay: call payments, put orders

set buyers rate 40
set buyers timeout 3s
set gateway timeout 3s
set checkout instances 2
set checkout workers 12
set payments p99 250ms
set payments idempotency on
set checkout->payments timeout 300ms
set checkout->payments attempts 4

at 4s loss payments->checkout 20%
at 9s loss payments->checkout 0%
end 12s

# button: "Drop the idempotency keys" set payments idempotency off
# button: "Do not retry" set checkout->payments attempts 1

at 1s say "Checkout charges the card, and then records the order." "Each successful call to the payment provider is an effect that cannot be taken back." # point: payments # run: this 4646b8b318
at 5s say "One reply in five is lost, so checkout retries." "After a timeout, it cannot tell whether the card was charged." # point: checkout->payments # run: this 4646b982fc
at 10s say "No buyer was charged twice." "Every attempt carried the same idempotency key, so the provider recognised the retries." # point: payments # run: this 4646b4646b

expect p99 < 1500ms
expect availability >= 99%
expect checkout->payments retries > 30 from 4s to 10s
expect effects happen at most once
expect no acknowledged write is lost
