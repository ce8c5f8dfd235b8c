# chapter: Logs and leaders
# position: 870
# summary: How five equals get one leader, with no one to appoint it.
# keywords: leader election, election timeout, majority, term, consensus
# digest: 8678d7742bb44d86 (world 3, raft 2)

scenario "The first election"
protocol raft
nodes 5
seed 12
latency 20ms..40ms

at 0s say "Five equals, no leader. Each waits a time of its own." "The rings show how long. Each time is drawn at random between 150 ms and 300 ms." # run: this e826de826d
when election say "{node} runs out first and asks the others for votes." ask "Others may run out, too. How many leaders can this term have?" "One at most" "Perhaps two" # run: this e826de826d
when leader say "Three of five: {node} leads term {term}." "There can be no second majority in the same term: one machine would have to vote twice." bears out "One at most" # run: this e826de826d
at 450ms say "A leader's heartbeats wind up the rings." "As long as they come, nobody else asks. But what if two run out together?" # run: this e826de826d
end 900ms

expect no leader at 150ms
expect leader within 100ms of election
expect leader at 900ms
expect n1 term 1
expect n2 term 1
expect n3 term 1
expect n4 term 1
expect n5 term 1
always one leader per term
