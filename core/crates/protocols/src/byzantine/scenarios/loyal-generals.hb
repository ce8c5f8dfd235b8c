# chapter: Byzantine faults
# position: 3400
# summary: The lieutenants tell each other what the commander ordered, and each follows the majority.
# keywords: Byzantine generals problem, oral messages, OM(m), interactive consistency, majority vote, commander, lieutenant
# digest: c1610465cad3bc92 (world 3, byzantine-generals 1)
# button: "Make n4 a traitor" traitor n4 lies
# button: "Make n1 equivocate" traitor n1 equivocates

scenario "Byzantine generals: oral messages"
protocol byzantine-generals
nodes 4
seed 1
latency 40ms..60ms
set start 300ms

end 600ms

at 10ms say "n1 commands three lieutenants, and any general may lie." "The loyal lieutenants must all do the same. If the commander is loyal, they must do what it orders." # run: this 62e9762e97
when command say "The commander orders an attack." "A lieutenant cannot simply obey, because a treacherous commander could be telling the others to retreat." # run: this 62e9762e97
when relay say "{node} tells the other lieutenants what it has heard." "Every lieutenant does the same, so each of them ends up with three reports of the order." # run: this 62e9762e97
when attack say "{node} has three reports, and follows their majority." "This is the oral messages algorithm OM(1). It takes two rounds and nine messages, and it tolerates one traitor." # point: decision-{node} # run: this 62e9762e97

expect n2 decision attack
expect n3 decision attack
expect n4 decision attack
