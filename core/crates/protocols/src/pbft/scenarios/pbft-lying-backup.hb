# chapter: Byzantine faults
# position: 3520
# summary: The first reply to a read is a lie, so the client waits until two replicas say the same.
# keywords: PBFT, Byzantine fault tolerance, BFT, f + 1 replies, client, traitor, voting
# digest: 113b3cae90f3a707 (world 3, pbft 1)
# button: "Trust the first reply" bug first-reply
# button: "Keep n3 loyal" remove at 200ms traitor

scenario "A PBFT backup lies to the client"
protocol pbft
nodes 4
seed 1
latency 28ms..32ms
client c1

at 20ms c1 put x 1
at 200ms traitor n3 lies
at 250ms c1 get x
end 550ms

when betray say "The replicas have stored x = 1, and n3 becomes a traitor." "Nothing in the protocol stops a replica from sending a client whatever it likes." # point: n3 # run: this 6935caf476
when lie say "c1 reads x, and n3 replies at once that it is 2." "The lie will arrive first, because the loyal replicas still have two phases to go." # point: reply-n3 # run: this 6935c6935c
at 410ms say "c1 accepts x = 1, which two replicas have confirmed." "With at most f traitors, f + 1 matching replies include one from a loyal replica." # point: result-c1 # run: this 6935c6935c

expect answered 2 at 410ms
expect linearizable
