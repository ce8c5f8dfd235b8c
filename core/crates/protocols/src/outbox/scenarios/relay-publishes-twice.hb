# chapter: Messaging
# position: 2557
# summary: The relay crashes between publishing an event and marking it as sent, so it publishes it again.
# keywords: transactional outbox, message relay, duplicate, at-least-once delivery
# button: "Skip duplicate events" set idempotent on
# button: "Mark before publishing" bug mark-before-publish
# digest: 3402871859857888 (world 3, outbox 1)

scenario "The relay publishes twice"
protocol outbox
nodes 1
latency 30ms
disk 2ms
set publish outbox
set gap 300ms
set poll-interval 300ms
client c1

at 100ms c1 add balance 50
at 900ms crash r1
at 1100ms restart r1
end 1900ms

when saved say "A deposit of 50 is committed, together with its event." "The outbox guarantees that the event will be published at least once." # point: rows outbox # run: this 4df263527f
when published say "The relay has published e1, and k1 applies it." "The relay still has to mark e1 as sent. These two lines are a dual write again." # point: applied # run: this 4df263527f
when crash say "The relay crashes before it marks e1." "The outbox still lists the event as unsent." # point: r1-2 # run: this 4df2645f36
when restart say "The relay restarts, and polls the outbox." "It cannot know that e1 has been published, so it has to publish it again." # point: outbox # run: this 4df264df26
at 1500ms say "k1's copy says 100, but the database says 50." "The outbox has traded lost events for duplicates. The consumer has to deal with those." # point: copy rows # run: this 4df264df26

expect k1 rows balance 100
expect violated no event takes effect twice
expect violated the copy ends up equal to the source
expect every commit has its event
