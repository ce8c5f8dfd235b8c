# chapter: Sharding
# position: 3835
# summary: Copying keys competes with requests for the same workers, so large batches make requests fail.
# keywords: sharding, rebalancing under load, throttling, data migration, scale out
# digest: 5248d70884496620 (world 3, shards 2)

scenario "Rebalancing under load"
protocol shards
nodes 3
latency 50ms
set placement slots
set spares 1
set keys 600
set rate 120
set service-time 10ms
set service-times constant
set queue 20
set copy-time 8ms
set batch 100
client c1

at 1s tell n3 join
end 7500ms

# button: "Copy 10 keys at a time" set batch 10

at 900ms say "Two shards serve 120 reads a second without trouble." "The operator adds a third before the load grows." # run: this d8ed551554
when copy of n1 say "n1's worker has spent 800 ms on one batch of keys." "Meanwhile its queue filled up, and it refused reads. Copying uses the same resources as serving." # point: queue-n1 # run: this d8ed5d8ed5
at 4500ms say "The rebalance is over, but it made dozens of reads fail." "Smaller batches take longer and leave room for requests." # run: this d8ed5d8ed5

expect overall-errors = 0 at 1s
expect overall-errors > 30
expect m1 rebalancing no
