# chapter: Gossip
# position: 250
# summary: A deleted value comes back from other nodes unless the deletion spreads as a tombstone.
# keywords: tombstone, death certificate, deletion, data resurrection, gossip protocol
# button: "Write a tombstone" fix
# button: "Delete x again" c1 delete x
# digest: 558836423300b93e (world 3, gossip 1)

scenario "Gossip: deletions and tombstones"
protocol gossip with bug no-tombstone
nodes 3
seed 1
latency 40ms
disk 1ms
set exchange push
client c1 at n1

at 30ms c1 tell x 1
at 850ms c1 delete x
end 1500ms

when tell say "n1 sets x = 1, and gossip will copy it to n2 and n3." "Each update carries a stamp, which is a logical timestamp. A node keeps the update with the highest stamp." # point: n1 # run: both 979842b03d 8e8a1212b6
when delete say "n1 deletes x by simply erasing it." "It now has nothing to tell the others, and no record that x ever existed." # point: n1 # run: buggy 9798497984
at 1060ms say "n3 pushes x = 1 to n1, and the deleted value is back." "n1 cannot tell a value that it deleted from one that it never had. It needs a record of the deletion, called a tombstone." # point: n3 # run: buggy 9798497984
when delete say "n1 deletes x by writing a tombstone, shown as x=†." "A tombstone is an update that says “deleted”. It has stamp 2, and spreads like any other update." # point: n1 # run: fixed 8e8a18e8a1
at 1100ms say "The tombstone has spread to all three nodes." "Its stamp is higher than that of x = 1, so gossip cannot bring the old value back." # run: fixed 8e8a18e8a1

expect n2 x 1 at 800ms
expect n3 x 1 at 800ms
expect violated deleted keys stay deleted
