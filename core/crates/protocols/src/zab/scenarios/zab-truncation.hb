# chapter: Zab and ZooKeeper
# position: 3200
# summary: A leader that was cut off rejoins as a follower, and discards the proposal that only it had logged.
# keywords: Zab, TRUNC, log truncation, leader change, recovery, uncommitted proposal, network partition
# button: "Heal the partition" heal
# digest: 0998a884db30c3e6 (world 3, zab 2)

scenario "Zab: the old leader is truncated"
protocol zab
nodes 3
seed 1
latency 20ms
set client-tries 1
client c1 at n3
client c2 at n2

at 250ms c1 put x 1
at 400ms partition n1 n2 | n3
at 410ms c1 put x 2
at 1100ms c2 put y 3
at 1300ms heal
end 2s

when partition say "The leader n3 is cut off after committing zxid 1:1." "It does not know that yet, so it still accepts writes." # run: this 99cc3b9daa
at 440ms say "n3 logs x = 2 as zxid 1:2, but cannot commit it." "The proposal reaches no follower, so c1 gets no reply." # point: n3-2 # run: this 99cc31e849
when step-down say "{node} has not heard from a majority, so it steps down." "A Zab leader stops serving when it loses its followers." # run: this 99cc31e849
when leader of n2 say "{node} leads epoch {term}, with a history that ends at 1:1." "Nobody in its majority has logged 1:2, so that proposal cannot have been committed." # run: this 99cc31e849
when trunc say "{to} rejoins, and the leader tells it to truncate." "Its last zxid is not in the leader's history. TRUNC names the last zxid that they share, and brings what follows." # point: {to}-2 # run: this 99cc399cc3
when serve of n3 say "{node} has replaced 1:2 with 2:1, and serves again." "It never delivered 1:2, so no client has seen the write that it discarded." # point: {node}-discarded-2 # run: this 99cc399cc3

expect n3 logged 2 at 1300ms
expect n3 y 3
expect n3 x 1
expect all servers deliver the same history
