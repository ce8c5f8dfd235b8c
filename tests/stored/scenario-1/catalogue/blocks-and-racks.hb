# chapter: Distributed file systems
# position: 3700
# summary: A file is split into blocks, and each block travels down a pipeline to three machines in two racks.
# keywords: HDFS, Hadoop, GFS, Google File System, distributed file system, name node, data node, block, rack awareness, write pipeline
# button: "Cut the power to rack 2" crash n4 n5 n6
# button: "Read the file" c1 read movie
# button: "Keep two replicas" set replication 2
# digest: bff2aeeb21daf2ba (world 3, hdfs 1)

scenario "Blocks, replicas and racks"
protocol hdfs
nodes 9
latency 20ms
disk 2ms
set block-size 2000
set packet-size 1000
set timeout 150ms
client c1

at 0s c1 write movie 6000
at 1200ms c1 read movie
end 1650ms

when allocate say "The name node chooses three data nodes for block 1." "One is in one rack, and the other two are in another." # point: map-B1 # run: this 077cd2f72f
at 315ms say "c1 sends each packet once, down a pipeline." "Each data node stores it and passes it on. Acknowledgements travel back the same way." # point: n2-B1 n5-B1 n6-B1 # run: this 077cd2f72f
at 660ms say "Block 1 is full, so block 2 takes another pipeline." "No bytes pass through the name node. It only keeps track of the blocks." # point: map-B2 # run: this 077cd2f72f
when close say "The file is closed, and each block has three replicas." "No block has all its replicas in one rack, so any rack can fail." # point: rack-1 rack-2 rack-3 # run: this 077cd2f72f
when read say "A reader asks where the blocks are, and fetches them." "Any replica will do, so many readers can share the load among the data nodes." # point: c1 # run: this 077cd077cd

expect m1 blocks 3
expect m1 replicas-1 3
expect m1 racks-1 2
expect c1 result "6000 bytes"
expect blocks are replicated across racks
