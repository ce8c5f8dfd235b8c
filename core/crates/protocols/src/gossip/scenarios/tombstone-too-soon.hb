# chapter: Gossip
# position: 260
# summary: If a tombstone expires before every node has seen it, the deleted value comes back.
# keywords: tombstone, death certificate, garbage collection, grace period, gc_grace_seconds, Cassandra, data resurrection, network partition, gossip protocol
# button: "Keep the tombstone" fix
# button: "Delete x again" c1 delete x
# digest: efadc08df01a3af8 (world 3, gossip 1)

scenario "A tombstone discarded too soon"
protocol gossip with bug tombstone-too-soon
nodes 3
seed 1
latency 40ms
disk 1ms
set exchange push
set tombstone-life 800ms
client c1 at n1

at 30ms c1 tell x 1
at 850ms partition n1 n2 | n3
at 900ms c1 delete x
at 2300ms heal
end 3s

when tell say "n1 sets x = 1, and gossip will copy it to n2 and n3." "Each update carries a stamp, which is a logical timestamp. A node keeps the update with the highest stamp." # point: n1 # run: both 7a769ea253 256adb60d3
when partition say "A partition cuts n3 off from the others." "n3 keeps its copy of x = 1, and will miss whatever happens next." # run: both 7a76942617 256ad0c843
when delete say "n1 deletes x by writing a tombstone, shown as x=†." "A tombstone is an update that says “deleted”. It can spread to n2, but not to n3." # point: n1 # run: both 7a7694f4d4 256ad6c45a
at 1810ms say "n1 and n2 discard the tombstone after 800 ms." "They assume that every node has seen it by now, but n3 has not." # point: n1 n2 # run: buggy 7a7694f4d4
at 1810ms say "n1 and n2 keep the tombstone." "It takes up space, but they cannot know whether n3 has seen it." # point: n1 n2 # run: fixed 256ad6c45a
when heal say "The partition heals, and n3 still has x = 1." "n3 knows nothing of the deletion, so it keeps spreading the old value." # run: both 7a7697a769 256ad256ad
when learn of n1 say "The deleted value has spread back to n2 and n1." "Without the tombstone, x = 1 looks like news. A tombstone must outlast the longest time that any node can be away." # run: buggy 7a7697a769
at 2450ms say "The tombstone has reached n3, which deletes x too." "The tombstone has the higher stamp, so it wins however long n3 was away." # run: fixed 256ad256ad

expect n3 x 1 at 2200ms
expect violated deleted keys stay deleted
