# chapter: Peer-to-peer file distribution
# position: 4020
# summary: Peers that skip the hash check pass a corrupt piece on to each other.
# keywords: piece hash, SHA-1, integrity, poisoning, pollution, corrupt piece, torrent file, verification, ban
# button: "Verify each piece" fix
# digest: 7c33b0a543ae1275 (world 3, swarm 1)

scenario "A corrupt piece spreads"
protocol swarm with bug no-hash-check
nodes 7
seed 11

at 0s tell n3 corrupt
end 24s

at 1s say "n3 damages every piece that it uploads." "It might be malicious, or have faulty memory. Its neighbours cannot tell in advance." # point: n3 # run: both 78b5578b55 66ec466ec4
at 4400ms say "n6 stores a corrupt piece 6 from n3, and announces it." "It has not compared the piece with its hash in the torrent file." # point: n6-6 # run: buggy 78b5578b55
at 5600ms say "n6 passes the corrupt piece on to n5." "n6 is honest, so avoiding n3 would not have protected n5." # point: n5-6 # run: buggy 78b5578b55
when finish say "{node} finishes with a file that differs from the original." "In a swarm, most pieces come from strangers. Only the hashes come from the publisher." # point: {node} # run: buggy 78b5578b55
when bad-piece say "Piece {index} from n3 fails its hash check at {node}." "{node} discards the piece, bans n3 and requests the piece from someone else." # point: {node} # run: fixed 66ec466ec4
at 23s say "Every peer has the original file." "A corrupt piece costs one wasted upload, and goes no further." # point: swarm # run: fixed 66ec466ec4

expect violated announced pieces are verified and stored
expect violated a finished file is the original
