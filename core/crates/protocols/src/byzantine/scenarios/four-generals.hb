# chapter: Byzantine faults
# position: 3420
# summary: With four generals, two true reports outvote the one that a traitor has altered.
# keywords: Byzantine generals problem, 3f + 1, majority vote, traitor, oral messages, OM(1)
# digest: f3a9ef09d46ecca3 (world 3, byzantine-generals 1)
# button: "Make n3 a traitor too" traitor n3 lies
# button: "Keep n4 loyal" remove at 20ms traitor

scenario "Four generals outvote a traitor"
protocol byzantine-generals
nodes 4
seed 1
latency 40ms..60ms

at 20ms traitor n4 lies
end 400ms

when command say "The loyal commander orders an attack." "n4 is a traitor, but none of the other three generals knows that." # run: this 38c1b38c1b
when lie say "n4 tells the others that the commander said “retreat”." "Each loyal lieutenant also hears “attack” twice: from the commander, and from the other loyal lieutenant." # point: n4-tells-n2 n4-tells-n3 # run: this 38c1b38c1b
when attack say "{node} attacks, by two reports to one." "It never finds out who lied, and it does not need to. With 3m + 1 generals, the loyal ones outvote m traitors." # point: decision-{node} # run: this 38c1b38c1b

expect n2 decision attack
expect n3 decision attack
expect loyal lieutenants agree
expect a loyal commander is obeyed
