# chapter: Raft
# position: 930
# summary: Servers that reach only part of the cluster keep deposing healthy leaders, unless pre-vote is on.
# keywords: Raft, partial partition, disruptive server, leader election, liveness, pre-vote, check-quorum
# button: "Turn pre-vote on" set pre-vote on
# digest: 1d0c6b14e990c8fa (world 3, raft 2)

scenario "A partial partition disrupts Raft"
protocol raft
nodes 5
seed 1
latency 20ms..40ms
client c1 at n1 every 100ms put x

at 20ms timeout n1
at 400ms cut n4--n1
at 401ms cut n4--n3
at 402ms cut n4--n5
at 403ms cut n5--n1
at 404ms cut n5--n2
when leader of n1 say "{node} leads term {term}, but several links are about to fail." "n4 will reach only n2, and n5 only n3. n1, n2 and n3 stay connected, and they are a majority." # point: {node} # run: this 31bad08a84
when election of n5 say "{node} times out and asks for votes, but only n3 hears it." "n5 cannot win. However, n3 adopts its higher term and passes that term on to the leader." # point: {node} # run: this 31bad31bad
when step-down say "{node} sees a higher term and steps down." "It was a healthy leader. Its successor will soon be deposed in the same way." # point: {node} # run: this 31bad31bad
at 2500ms say "The cluster keeps losing its leaders." "Raft stays safe, but writes stall at every election. Turn on the parameter pre-vote, and n1 stays the leader." # run: this 31bad31bad
end 4s

never n4 state leader
expect linearizable
expect answered 6
