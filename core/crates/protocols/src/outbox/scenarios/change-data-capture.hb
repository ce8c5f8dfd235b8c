# chapter: Messaging
# position: 2563
# summary: The relay follows the database's log, so it sees every event at once and in commit order.
# keywords: change data capture, CDC, transaction log tailing, Debezium, write-ahead log, WAL, transactional outbox
# button: "Poll the outbox instead" set publish outbox
# button: "Crash the relay" crash r1
# digest: 9d28fc793f4e07f2 (world 3, outbox 1)

scenario "Change data capture"
protocol outbox
nodes 1
latency 30ms
disk 2ms
set publish change-capture
set idempotent on
set gap 100ms
set poll-interval 1s
client c1

at 100ms c1 save order paid
at 600ms crash r1
at 700ms c1 save order sent
at 1200ms restart r1
end 1800ms

when fetch say "The database streams e1 to the relay as it commits." "With change data capture, the relay follows the database's log. It does not have to wait for its next poll." # point: e1 # run: this cd6cecdac2
when marked say "The relay saves its position in the log." "This replaces marking rows as sent, so the relay never writes to the database." # run: this cd6cecdac2
at 1s say "The relay is down, while the service commits e2." "The service does not depend on the relay or the broker. The event waits in the log." # point: e2 # run: this cd6ce3400b
at 1500ms say "The relay resumed from its position, and published e2." "The log has every commit in order, so one number is enough to know what comes next." # point: position # run: this cd6cecd6ce

expect k1 rows order sent
expect r1 cursor 2
expect every commit has its event
expect events for a key arrive in order
