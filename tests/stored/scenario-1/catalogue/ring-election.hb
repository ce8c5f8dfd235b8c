# chapter: Classic leader election
# position: 3330
# summary: IDs travel around a ring, and only the largest one gets all the way back.
# keywords: ring election, Chang-Roberts algorithm, leader election, LCR, extrema finding
# digest: 4e0ac55361509169 (world 3, ring 1)

scenario "Election in a ring"
protocol ring
nodes 5
latency 30ms

at 100ms timeout n4
end 900ms

when election of n4 say "n4 starts an election by sending its ID, 42, to n5." "Messages travel one way around the ring. No node knows the others' IDs." # run: this 36d8836d88
when forward of n5 say "n5 has the smaller ID 2, so it passes 42 on." "A node that has seen a larger ID knows that it cannot win." # run: this 36d8836d88
when discard of n1 say "n1 discards 42 and sends its own ID, 61." "An ID only travels until it meets a larger one." # run: this 36d8836d88
when leader say "n3's ID, 82, has come all the way back, so n3 wins." "Every other node has passed it on, which proves that none has a larger ID." # run: this 36d8836d88
when follow of n2 say "The Elected message has told everyone who won." "This second lap is needed because only the winner can tell that the election is over." # run: this 36d8836d88

expect leader n3
expect n2 follows n3
