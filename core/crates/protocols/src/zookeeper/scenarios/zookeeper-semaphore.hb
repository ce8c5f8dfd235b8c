# chapter: Zab and ZooKeeper
# position: 3340
# summary: The first two znodes in a queue hold the two permits, and a dead holder returns its permit when its session expires.
# keywords: ZooKeeper, distributed semaphore, permit, lease, ephemeral node, sequential node, concurrency limit
# button: "Allow three holders" set permits 3
# digest: a7da36efecdcd005 (world 3, registry 2)

scenario "A semaphore with two permits"
protocol registry
nodes 3
seed 1
latency 20ms..30ms
set workers 0
set stores 0
set permits 2
set work 1800ms
client c1 at n1
client c2 at n2
client c3 at n3

at 600ms c1 acquire x
at 650ms c2 acquire x
at 750ms c3 acquire x
at 1s crash c1
end 2900ms

when acquire of c2 say "c1 and c2 both hold a permit." "With two permits, a client may go ahead if fewer than two znodes are in front of its own." # point: c1 c2 # run: this 138bf5f048
when wait of c3 say "c3 is third, so it watches the two znodes ahead." "Either holder may be the first to leave." # point: c3 # run: this 138bf5f048
when crash say "c1 crashes without releasing its permit." "Its znode is ephemeral, so the permit is lost only until the session expires." # point: /lock-x/1 # run: this 138bf138bf
when acquire of c3 say "c1's znode is gone, and c3 takes the permit." "There are never more than two holders with open sessions." # run: this 138bf138bf

expect c3 holds no at 1500ms
expect c3 holds yes
expect no more holders than permits
