# chapter: Messaging
# position: 2554
# summary: The service commits the row and its event in one transaction, and a relay publishes the event later.
# keywords: transactional outbox, outbox pattern, message relay, polling publisher, atomicity, dual write
# digest: eb169ea99b9cac80 (world 3, outbox 1)

scenario "The transactional outbox"
protocol outbox
nodes 1
latency 30ms
disk 2ms
set publish outbox
set gap 300ms
set poll-interval 400ms
client c1

at 100ms c1 save order paid
at 620ms crash n1
end 2600ms

when insert say "n1 writes the row and its event in one transaction." "The event goes into an outbox table in the same database, not to the broker." # run: this 2de50dac66
when saved say "The commit stores both the row and the event." "A crash before this point would have left neither of them. There is no moment at which only one exists." # run: this 2de50dac66
when crash say "n1 crashes, but nothing is lost." "The intention to publish is on the database's disk, not in n1's memory." # run: this 2de502de50
when fetch say "The relay polls the outbox, and finds e1." "It publishes the event, and retries until the broker has stored it." # run: this 2de502de50
when published say "The broker has e1, but the outbox does not say so yet." "The relay marks an event as sent only after publishing it, so it can never lose one." # run: this 2de502de50
when marked say "The relay has marked e1 as sent." "k1's copy matches the database. The outbox cost only a short delay." # run: this 2de502de50

expect k1 rows order paid
expect every commit has its event
expect no event takes effect twice
