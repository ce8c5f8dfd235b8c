# chapter: Zab and ZooKeeper
# position: 3300
# summary: Clients queue for a lock by creating ephemeral, sequential znodes, and each watches the one ahead of it.
# keywords: ZooKeeper, znode, ephemeral node, sequential node, watch, session, lock recipe, coordination service
# button: "Let all watch one znode" bug all-watch-one
# button: "Crash c1" crash c1
# digest: 7e7d89905b532efb (world 3, registry 2)

scenario "A ZooKeeper lock"
protocol registry
nodes 3
seed 1
latency 20ms..30ms
set workers 0
set work 400ms
client c1 at n1
client c2 at n2
client c3 at n3

at 600ms c1 acquire x
at 650ms c2 acquire x
at 720ms c3 acquire x
end 2800ms

when connect say "{node} has a session, and is connected to {to}." "Opening a session is a Zab transaction, so every server knows it. Pings keep it alive." # run: this a3b50b6127
when created of c1 say "c1 has created znode {index} under /lock-x." "The znode is sequential, so the ensemble numbers it. It is ephemeral, so it cannot outlive c1's session." # point: /lock-x/1 # run: this a3b5049d61
when acquire of c1 say "c1 has the lowest number, so it holds the lock." "The zxid that created its znode, {term}:{index}, is its fencing token for the store s1." # run: this a3b50a3b50
when wait of c3 say "c2 watches znode 1, and c3 watches znode 2." "Each waiter asks to be told when the znode just ahead of it is deleted. Nobody has to poll." # point: /lock-x/1 /lock-x/2 # run: this a3b50a3b50
when wake of c2 say "c1 has deleted its znode, and c2's watch fires." "A watch fires once and carries no data, so c2 lists the queue again. c3 is not disturbed." # point: /lock-x/1 # run: this a3b50a3b50
when acquire of c3 say "c3 gets the lock last, with the highest token." "Clients are served in the order of their znodes, and so the tokens only increase." # point: c3 # run: this a3b50a3b50

expect answered 3
expect n3 znodes 0
expect no more holders than permits
expect a release wakes only the next in line
