# chapter: Byzantine faults
# position: 3410
# summary: A loyal lieutenant hears two different orders and cannot tell which of the other two generals is lying.
# keywords: Byzantine generals problem, impossibility, 3f + 1, lower bound, traitor, oral messages
# digest: b74429a2967d4446 (world 3, byzantine-generals 1)
# button: "Add a fourth general" nodes 4
# button: "Sign the messages" set messages signed

scenario "Three generals cannot tolerate a traitor"
protocol byzantine-generals
nodes 3
seed 1
latency 40ms..60ms

at 20ms traitor n3 lies
end 400ms

when command say "The loyal commander orders an attack." "n3 is a traitor, but neither n1 nor n2 knows that." # run: this d5e2cd5e2c
when lie say "n3 tells n2 that the commander said “retreat”." "n2 would hear exactly the same if n3 were loyal and the commander had given two different orders." # point: n3-tells-n2 # run: this d5e2cd5e2c
when retreat say "n2 sees a tie, and retreats against a loyal order." "No other rule would do better. With oral messages, tolerating one traitor takes at least four generals." # point: decision-n2 # run: this d5e2cd5e2c

expect n2 decision retreat
expect violated a loyal commander is obeyed
