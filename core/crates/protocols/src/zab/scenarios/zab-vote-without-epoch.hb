# chapter: Zab and ZooKeeper
# position: 3250
# summary: An election that compares only zxids picks a server that missed an epoch, and a discarded write comes back.
# keywords: Zab, fast leader election, current epoch, zxid, primary integrity, ZOOKEEPER-1082
# button: "Vote by epoch first" fix
# digest: 11e4666b73af2f3a (world 3, zab 2)

scenario "Zab: a vote that ignores the epoch"
protocol zab with bug vote-without-epoch
nodes 3
seed 1
latency 20ms
set client-tries 1
client c1 at n3
client c2 at n2

at 250ms partition n1 n2 | n3
at 260ms c1 put x 1
at 900ms cut n2->n1 proposal
at 910ms c2 put x 2
at 950ms crash n2
at 950ms heal
end 1700ms

at 300ms say "The leader n3 logs x = 1 as 1:1, but it is cut off." "The write is not committed, so the next leader may keep it or discard it." # point: n3-1 # run: both 7d8c3e5425 a9b6d3f0c0
when leader of n2 say "n2 leads epoch 2, whose history does not include 1:1." "That decides it. A leader builds on its initial history, so nothing from epoch 1 may be added later." # run: both 7d8c3e5425 a9b6d3f0c0
at 949ms say "n2 proposes x = 2 as 2:1, but n1 does not receive it." "n2 has now built on a history without 1:1. Primary integrity forbids any server to deliver 1:1 after that." # run: both 7d8c387bbd a9b6d42aa7
when crash say "n2 crashes, which leaves n1 and n3 to elect a leader." "n3 has the higher zxid, 1:1. But n1 has the higher current epoch, 2." # point: n1-epoch n3-epoch # run: both 7d8c37d8c3 a9b6da9b6d
at 1295ms say "n3 has won with its zxid, and sends 1:1 to n1." "A write that epoch 2 had discarded is about to be committed." # point: n3-1 # run: buggy 7d8c37d8c3
when trunc say "n1 wins with its epoch, and n3 must discard 1:1." "The current epoch says whose history a server last adopted, so it counts for more than the zxid." # run: fixed a9b6da9b6d

expect violated new leaders deliver the past first
