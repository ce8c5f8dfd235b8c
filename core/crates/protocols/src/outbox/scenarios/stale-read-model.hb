# chapter: Messaging
# position: 2575
# summary: A client saves a change and then cannot see it, because the read model has not caught up.
# keywords: CQRS, read model, read your writes, eventual consistency, projection lag, stale read
# button: "Make reads wait" set reads wait
# button: "Poll more often" set poll-interval 50ms
# digest: 38c8e72bb068a46e (world 3, outbox 1)

scenario "CQRS: a stale read model"
protocol outbox
nodes 1
latency 30ms
disk 2ms
set publish event-store
set relays 0
set brokers 0
set gap 20ms
set poll-interval 800ms
client c1

at 50ms c1 save name Ada
at 450ms c1 read name
end 1300ms

when answer say "c1 is told that its change is saved." "The event is in the log, but the projection has not read it yet." # point: e1 copy # run: this 28452b7391
at 455ms say "c1 reads the same key from the read model." "With CQRS, writes and reads go to different models, and the read model lags behind." # run: this 2845228452
at 700ms say "c1 has been told that there is no such name." "To the user, the change seems to be lost." # point: c1 # run: this 2845228452
at 900ms say "The projection catches up, too late for that read." "To read its own writes, a client can send the version that it wrote, and have the read wait for it." # point: copy # run: this 2845228452

expect violated clients read their own writes
expect k1 rows name Ada
