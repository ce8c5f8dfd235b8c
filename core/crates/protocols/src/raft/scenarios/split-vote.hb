# chapter: Logs and leaders
# position: 880
# summary: Why Raft draws its timeouts at random, and what happens when they lie too close together.
# keywords: split vote, randomized timeout, leader election, liveness
# digest: dbca689e8809efb4 (world 3, raft 2)

scenario "Split votes"
protocol raft
nodes 5
seed 9374
latency 20ms..40ms
set election-timeout 150ms..195ms

at 0s say "Five machines with almost the same patience." "The times are drawn so close together that a message takes about as long as they differ." # run: this 5bae15bae1
when election say "{node} asks for votes in term {term}. Others ask before they hear it." "Each candidate has voted for itself, and nobody may vote twice in a term." # run: this 5bae15bae1
when election of n5 say "Two votes, two, and one: nobody has three." "So term 1 passes without a leader. {node} runs out next and begins term {term}." # run: this 5bae15bae1
when leader say "{node} leads term {term}, by luck: two others were still waiting." "They could vote for it. With set election-timeout 150ms..300ms such luck is likely: try it." # run: this 5bae15bae1
end 1200ms

expect no leader at 650ms
expect leader n2 at 800ms
expect n2 term 4 at 800ms
always one leader per term
