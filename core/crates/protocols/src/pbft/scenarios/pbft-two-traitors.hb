# chapter: Byzantine faults
# position: 3550
# summary: With more than f traitors, two quorums can overlap in traitors alone.
# keywords: PBFT, Byzantine fault tolerance, BFT, collusion, quorum intersection, 3f + 1, equivocation, fork
# digest: 82ad54cff10afb5b (world 3, pbft 1)
# button: "Keep n2 loyal" remove at 20ms traitor n2
# button: "Use seven replicas" nodes 7

scenario "Two traitors among four replicas break PBFT"
protocol pbft
nodes 4
seed 1
latency 28ms..32ms
client c1

at 20ms traitor n1 equivocates
at 20ms traitor n2 equivocates
at 100ms c1 put x 1
end 330ms

when pre-prepare say "n1 proposes x = 1 to n3, and a null request to n4." "A null request does nothing. Four replicas tolerate one traitor, but here n1 and n2 are both traitors." # point: accepted-n3 accepted-n4 # run: this 5c8a85c8a8
when lie of n2 say "n2 votes for whichever request it is asked about." "Each loyal replica will see three votes for its own version: its own, and those of the two traitors." # run: this 5c8a85c8a8
at 260ms say "n3 and n4 have executed different requests as number 1." "The two quorums have only traitors in common. Tolerating two traitors takes seven replicas." # point: committed-n3 committed-n4 # run: this 5c8a85c8a8

expect n3 x 1 at 260ms
expect n4 executed 1 at 260ms
expect violated one request per view and number
expect violated replicas execute the same requests
