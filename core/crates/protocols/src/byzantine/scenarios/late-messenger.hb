# chapter: Byzantine faults
# position: 3450
# summary: The algorithm needs a synchronous network, because a late message counts as a second traitor.
# keywords: Byzantine generals problem, synchronous system, timeout, rounds, default value
# digest: af8607ae33235dff (world 3, byzantine-generals 1)
# button: "Sign the messages" set messages signed
# button: "Keep n4 loyal" remove at 20ms traitor

scenario "A late message breaks the generals' agreement"
protocol byzantine-generals
nodes 4
seed 1
latency 40ms..60ms

delay n3->n2 relay #1 by 150ms
at 20ms traitor n4 lies
end 500ms

when lie say "The traitor n4 relays “retreat” instead of “attack”." "Four generals can tolerate that, as long as every loyal general's message arrives within its round." # run: this 8df9b8df9b
when missing say "The round ends, and n3's report has not reached n2." "n2 cannot tell a slow messenger from a silent traitor. It counts the missing report as “retreat”, which tips its vote." # point: n3-tells-n2 # run: this 8df9b8df9b
when late say "n3's report arrives after n2 has retreated." "The algorithm assumes a synchronous system. A loyal general whose message is late counts as one more traitor." # point: decision-n2 # run: this 8df9b8df9b

expect n2 decision retreat
expect n3 decision attack
expect violated loyal lieutenants agree
expect violated a loyal commander is obeyed
