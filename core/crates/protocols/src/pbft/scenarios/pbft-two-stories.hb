# chapter: Byzantine faults
# position: 3510
# summary: A primary proposes two different things for one sequence number, and a view change replaces it.
# keywords: PBFT, Byzantine fault tolerance, BFT, equivocation, view change, new view, null request, traitor
# digest: 932bda154186f36c (world 3, pbft 1)
# button: "Make n2 a traitor too" at 20ms traitor n2 equivocates
# button: "Keep n1 loyal" remove at 20ms traitor

scenario "PBFT replaces a primary that equivocates"
protocol pbft
nodes 4
seed 1
latency 28ms..32ms
client c1

at 20ms traitor n1 equivocates
at 100ms c1 put x 1
end 1200ms

when lie say "n1 proposes x = 1 to n3, but a null request to n2 and n4." "A null request does nothing. The traitor uses number 1 twice, hoping that the replicas will execute different things." # point: accepted-n2 accepted-n3 accepted-n4 # run: this 9da0b9da0b
when commit say "The null request commits, and n3 cannot prepare x = 1." "Any two quorums share a loyal replica, which votes only once. At most one of the two stories can succeed." # point: prepared-n3 # run: this 9da0b9da0b
when retry say "c1 has no result, so it sends its request to everyone." "Each replica that waits for a request runs a timer, so a primary cannot ignore a client for long." # run: this 9da0b9da0b
when view-change of n2 say "The backups time out and ask for view 2." "Each view-change message carries signed proof of what its sender has prepared." # point: proof-n2 # run: this 9da0b9da0b
when new-view say "n2 becomes the primary and proposes the null request again." "Whatever may have committed keeps its number. The backups check this against the proofs, and x = 1 gets number 2." # point: log-n2 # run: this 9da0b9da0b
when answer say "c1 has its result, and the loyal replicas agree." "The traitor delayed the request, but it could not make the replicas diverge." # point: result-c1 # run: this 9da0b9da0b

expect answered 1
expect n3 view 2
expect n3 executed 2
expect n3 x 1
expect replicas execute the same requests
expect linearizable
