# chapter: CRDTs and convergence
# position: 1539
# summary: When a replica has lost everything, the Merkle trees differ almost everywhere and save nothing.
# keywords: Merkle tree, anti-entropy, disk failure, permanent failure, rebuilding a replica, bootstrap
# button: "Run without the tree" set anti-entropy on
# digest: 990a9391e71cf624 (world 3, dynamo 2)

scenario "Rebuilding a wiped replica"
protocol dynamo
nodes 2
seed 1
latency 30ms
disk 1ms
set n 2
set w 1
set anti-entropy merkle
set tree-depth 5
set compare 600ms
set n2 compare 60s

at 0s tell all load 200
at 200ms wipe n2
at 400ms restart n2
end 1s

when wipe say "n2 loses its disk, and with it all 200 keys." "Hinted handoff cannot help, because n2 had received every write." # run: this aee5d76d49
when descend of n2 say "n2 is back without data, so the roots differ." "Anti-entropy needs no record of what went wrong. It only compares what the replicas have now." # point: n1-root n2-root # run: this aee5daee5d
when send-leaves say "Every hash differed, so {node} sends all its keys." "The descent could not rule out a single leaf." # point: n1-leaf n2-leaf # run: this aee5daee5d
at 900ms say "n2 has all 200 keys again." "The hashes only added to the cost. A Merkle tree pays off when replicas are almost equal." # run: this aee5daee5d

expect n2 loaded-keys 0 at 500ms
expect n2 loaded-keys 200 at 900ms
