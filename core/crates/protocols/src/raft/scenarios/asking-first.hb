# chapter: Raft
# position: 940
# summary: With pre-vote, a server that was partitioned can rejoin without deposing a healthy leader.
# keywords: Raft, pre-vote, PreVote, network partition, disruptive server, leader election
# button: "Turn pre-vote off" set pre-vote off
# digest: 73c8cf257856f7af (world 3, raft 2)

scenario "Pre-vote"
protocol raft
nodes 5
seed 1
latency 20ms..40ms
set pre-vote on
client c1 at n1 every 150ms put x

at 20ms timeout n1
at 500ms partition n5 | n1 n2 n3 n4
at 1800ms heal
end 2400ms

when leader of n1 say "{node} leads term {term}, and pre-vote is on." "Before a server starts an election, it asks whether a majority would vote for it. Asking does not change any term." # point: {node} # run: this 35c0c857db
when pre-vote of n5 say "{node} is cut off and times out, but its pre-vote gets no reply." "Without pre-vote, it would start an election and increase its term at every timeout." # point: {node} # run: this 35c0c840ce
when heal say "The partition heals, and n5 rejoins, still in term 1." "A higher term would have forced the healthy leader to step down." # run: this 35c0c35c0c

expect n5 term 1 at 1790ms
expect leader n1
expect n1 term 1
expect n5 state follower
expect linearizable
