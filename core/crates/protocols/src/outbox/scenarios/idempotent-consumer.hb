# chapter: Messaging
# position: 2560
# summary: The consumer stores each event ID together with its effect, so it can skip a duplicate.
# keywords: idempotent consumer, inbox pattern, deduplication, exactly-once, effectively once, event ID
# button: "Do not check event IDs" set idempotent off
# button: "Use a new ID for each try" bug new-id-per-try
# digest: 617b8d6d9339aeef (world 3, outbox 1)

scenario "The idempotent consumer"
protocol outbox
nodes 1
latency 30ms
disk 2ms
set publish outbox
set idempotent on
set gap 300ms
set poll-interval 300ms
client c1

at 100ms c1 add balance 50
at 900ms crash r1
at 1100ms restart r1
end 1900ms

at 735ms say "k1 applies e1, and stores the event's ID in the same write." "Because it is one write, a crash cannot keep the effect and lose the ID." # point: applied # run: this c8c1b46d56
when crash say "The relay crashes before it marks e1 as sent." "After its restart, it will publish the same event with the same ID." # point: r1-2 # run: this c8c1b6fffa
when skip say "k1 recognises e1's ID, and skips the duplicate." "It still acknowledges the event, so that the broker can delete it." # point: applied # run: this c8c1bc8c1b
at 1650ms say "The balance is 50 in both places." "The event was delivered twice, but took effect once. The outbox prevents losses, and the consumer removes duplicates." # point: copy rows # run: this c8c1bc8c1b

expect k1 rows balance 50
expect no event takes effect twice
expect every commit has its event
expect the copy ends up equal to the source
