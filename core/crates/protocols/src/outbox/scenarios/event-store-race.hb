# chapter: Messaging
# position: 2578
# summary: An append must state the version that it was decided on, or two writers can both pass the same check.
# keywords: expected version, optimistic concurrency control, event store, aggregate, uniqueness constraint, event sourcing
# button: "Check the expected version" fix
# digest: 6b9728f94f12b34b (world 3, outbox 1)

scenario "Two clients register one name"
protocol outbox with bug no-expected-version
nodes 2
latency 30ms
disk 2ms
set publish event-store
set relays 0
set brokers 0
set gap 150ms
set n2 gap 400ms
set client-timeout 2s
set poll-interval 400ms
client c1 at n1
client c2 at n2

at 100ms c1 register ada
at 130ms c2 register ada
end 1600ms

at 230ms say "Both services load the stream ada, and find it empty." "Each concludes from version 0 that the name is free." # point: log # run: both 96b9596b95 e5d4ce5d4c
when saved of n1 say "n1 commits c1's registration as version 1." "n2's decision is now based on an outdated stream." # point: e1 # run: both 96b9596b95 e5d4ce5d4c
at 670ms say "The store accepts n2's event as well." "It does not check which version n2 had loaded." # point: log # run: buggy 96b9596b95
at 1400ms say "Both clients have been told that the name is theirs." "Events cannot be deleted, so the mistake stays in the log." # point: c1 c2 # run: buggy 96b9596b95
when conflict say "The store refuses n2's append, which expected version 0." "This is optimistic concurrency control. n2 has to load the stream and decide again." # run: fixed e5d4ce5d4c
when answer of c2 say "c2 is told that the name is taken." "The expected version makes the check and the append behave like one atomic step." # run: fixed e5d4ce5d4c

expect answered 2
expect violated a name is registered only once
expect violated a stream uses each version once
