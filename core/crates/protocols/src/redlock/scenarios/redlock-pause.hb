# chapter: Locks, leases and fencing
# position: 1750
# summary: Why a pause at the wrong moment passes every check that a client can make.
# keywords: Redlock, process pause, garbage collection, fencing token, lost update
# digest: 05100599d96e4ced (world 3, redlock 3)

scenario "Five independent locks, and a pause"
protocol redlock
nodes 5
seed 6
latency 20ms..40ms
set client-timeout 150ms
set ttl 500ms
client c1
client c2

at 50ms c1 edit file one
at 800ms c2 edit file two
end 2s

when check of c1: pause c1 for 1200ms
when hold of c1 say "c1 has asked all five, and has the lock for half a second." "It has taken off the time that this took. It is careful." # run: this 620fdc55d9
when pause of c1 say "c1 looks at its time: enough is left. And there it stands still." # run: this 620fdc55d9
when hold of c2 say "All five let the lock run out. c2 has it now, quite rightly." # run: this 620fd620fd
when answer of c2 say "c2's write is done: {value}." # run: this 620fd620fd
when resume of c1 say "c1 goes on and writes. It has looked, after all." # run: this 620fd620fd
when answer of c1 say "c1's write is done: {value}. c2's is gone." "No clock was wrong. A lock that ends by itself can't keep late writes away; the store can." # run: this 620fd620fd

expect answered 2
expect one holder at a time
expect violated no update is lost
expect violated linearizable
