# chapter: Byzantine faults
# position: 3430
# summary: The lieutenants exchange a treacherous commander's orders, so they all vote on the same three values.
# keywords: Byzantine generals problem, equivocation, traitor, agreement, oral messages
# digest: 4db691c5a1f7c86f (world 3, byzantine-generals 1)
# button: "Skip the second round" bug one-round-less
# button: "Keep n1 loyal" remove at 20ms traitor

scenario "A commander gives two different orders"
protocol byzantine-generals
nodes 4
seed 1
latency 40ms..60ms

at 20ms traitor n1 equivocates
end 400ms

when command say "n1 orders n3 to attack, and n2 and n4 to retreat." "Telling different peers different things is called equivocation. If the lieutenants obeyed, the army would split." # point: n1-tells-n3 # run: this fd24cfd24c
when relay say "The lieutenants tell each other what they have heard." "All three are loyal, so each of them collects the same three orders." # run: this fd24cfd24c
when retreat of n3 say "n3 retreats too, although it was ordered to attack." "When the commander is a traitor, either decision is correct, provided that all loyal lieutenants make the same one." # point: decision-n3 # run: this fd24cfd24c

expect n2 decision retreat
expect n3 decision retreat
expect n4 decision retreat
expect loyal lieutenants agree
