# chapter: Public outages
# position: 5620
# summary: Billing charges a card, fails to record the payment, and charges the card again.
# keywords: outage, postmortem, incident, Twilio, Redis, billing, double charge, retry, idempotency key, side effect
# digest: 318f8fe023149c40 (world 3, system 1)

scenario "Twilio, July 2013"
protocol system

# From Twilio's "Billing Incident Post-Mortem":
# https://www.twilio.com/blog/2013/07/billing-incident-post-mortem-breakdown-analysis-and-root-cause.html
# and its summary: https://postmortems.app/postmortem/4fc691c5-2853-49c7-8797-a63249067ade
# Rates and times are made up, and the partition that led to the restart is left out.
# A queue's redeliveries stand for the recharges that an unchanged balance kept triggering.
# Twilio's billing was offline for a time. The button for idempotency keys is our own fix.

part customers users
part api service
part recharges queue
part billing worker
part cards third-party
part redis database

request customers message 90% -> api
request customers recharge 10% -> api
on api recharge: publish recharges
on billing recharges: call cards, put redis

set customers rate 60
set recharges redeliver-after 1s
set billing workers 16
set cards distribution constant
set redis time 1ms

at 4s set redis errors 100%
at 9s set redis errors 0%
end 14s

# button: "Use idempotency keys" set cards idempotency on
# button: "Take billing offline" at 6s kill billing; at 9s restart billing

at 1s say "When a balance runs low, billing recharges it." "It charges the customer's card first, and then writes the new balance to Redis." # point: billing # run: this 33e33de511
at 4s say "After a restart, Redis is read-only." "The charges still succeed, but billing cannot record them." # point: redis # run: this 33e330e5f8
at 7s say "Billing charges the same cards again and again." "Every request to the API succeeds, so its latency and availability show nothing wrong." # point: cards # run: this 33e330e5f8
at 11s say "Redis accepts writes again, and the repeated charges stop." "At Twilio, the incident affected 1.4% of all customers." # run: this 33e3333e33

expect p99 < 100ms
expect availability >= 99.9%
expect every message is processed
expect violated effects happen at most once
