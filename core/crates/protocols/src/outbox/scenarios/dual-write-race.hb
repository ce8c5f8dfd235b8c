# chapter: Messaging
# position: 2551
# summary: Two writers reach the database in one order and the broker in the other, without any fault.
# keywords: dual write, race condition, event ordering, search index, cache inconsistency
# figure: timeline
# button: "Use an outbox" set publish outbox
# button: "Make n1 as fast as n2" set n1 gap 100ms
# digest: 14e3bf0b14741eb7 (world 3, outbox 1)

scenario "Dual write: a race between two writers"
protocol outbox
nodes 2
latency 30ms
disk 2ms
set publish after-commit
set gap 100ms
set n1 gap 500ms
client c1 at n1
client c2 at n2

at 100ms c1 save price 10
at 250ms c2 save price 12
end 1200ms

when saved of n1 say "n1 saves price 10, and is slow to reach line 2." "A garbage collection or a busy thread is enough to cause such a delay." # run: this 2c046793f9
when saved of n2 say "n2 saves price 12." "The database has ordered the two writes: 12 is the newer value." # run: this 2c0462c046
when apply say "n2's event reaches k1 first." "The broker orders events by their arrival, and knows nothing about the order of the commits." # point: k1 # run: this 2c0462c046
at 900ms say "n1's older event has overwritten the newer one." "The database says 12 and the copy says 10. Nothing crashed and nothing was lost, yet they will stay different." # point: k1 # run: this 2c0462c046

expect d1 rows price 12
expect k1 rows price 10
expect violated events for a key arrive in order
expect violated the copy ends up equal to the source
