# chapter: Paxos
# position: 1260
# summary: An acceptor that forgets its promise in a restart can let two different values be chosen.
# keywords: Paxos, acceptor, promise, stable storage, crash recovery, durability, agreement
# digest: e3f33a9d4c7aae3e (world 3, paxos 1)
# button: "Keep promises on disk" fix

scenario "Paxos: a promise that is not on disk"
protocol paxos with bug forget-promise
nodes 3
seed 1
latency 30ms
disk 1ms
set back-off 10s
set round-timeout 5s
set client-timeout 30s
client c1 at n1
client c2 at n2

hold n1->n3 accept #1
at 1ms cut n1--n2
at 20ms c1 propose X
at 150ms c2 propose Y
at 245ms kill n3
at 250ms restart n3
at 255ms deliver n1->n3 accept #1
end 600ms

when propose of n1 say "n1 has promises for ballot 1 and proposes X." "n1 accepts X itself. It cannot reach n2, and its Accept to n3 is delayed in the network." # run: both ff6533def3 ec8e34aa69
when propose of n2 say "n2 has promises for ballot 2 and proposes Y." "n3 has promised to refuse lower ballots, so the delayed Accept(1, X) should now be harmless." # run: both ff653763d3 ec8e3a1187
when restart say "{node} restarts and forgets its promise." "That is the bug: the promise was only in memory. The delayed Accept(1, X) is about to arrive." # point: n3-promised # run: buggy ff653cae96
when chosen of n1 say "n3 has accepted X, so X is chosen in ballot 1." "n1 and n3 are a majority. n2 did not know about X, and has already proposed Y." # run: buggy ff653ff653
when chosen of n2 say "n3 has accepted Y too, so Y is chosen in ballot 2." "Two different values are chosen, and the two clients get different answers." # point: n3-accepted # run: buggy ff653ff653
when restart say "n3 restarts and reads its promise for ballot 2 from disk." "An acceptor writes each promise to disk before it replies." # run: fixed ec8e38a79d
when refuse of n3 say "The delayed Accept(1, X) arrives, and n3 refuses it." "Ballot 1 is lower than the ballot that n3 has promised." # run: fixed ec8e3ec8e3
when chosen of n2 say "Y is chosen in ballot 2, and it is the only value chosen." "X was accepted by n1 alone, which is not a majority." # run: fixed ec8e3ec8e3

expect n3 promised 2 at 244ms
expect violated promises are kept
expect violated later ballots keep the chosen value
expect violated one value is chosen
expect violated linearizable
