# chapter: Quorums and replication
# position: 1470
# summary: A write may replace only the versions that its client has seen, or an acknowledged write is lost.
# keywords: concurrent writes, lost update, siblings, version vector, conflict resolution, shopping cart, Dynamo
# figure: ring
# button: "Keep siblings" fix
# digest: ddecf5383f3c5b60 (world 3, dynamo 2)

scenario "Dynamo: overwriting a concurrent write"
protocol dynamo with bug replace-unseen
nodes 3
seed 1
latency 20ms..40ms
disk 1ms
client c1 at n1
client c2 at n2
client c3 at n3

at 20ms c1 put cart milk
at 300ms c2 put cart eggs
at 600ms c3 get cart
end 900ms

when written of n1 say "c1 puts milk in the cart, and the write succeeds." "A write quorum has stored it, so c1 expects the milk to stay there." # point: n1 # run: both 6c9c993713 4fece8b9d4
when put of n2 say "c2 puts eggs in the cart without reading it first." "c2 has not seen the milk, so the two writes count as concurrent." # point: n2 # run: both 6c9c918e04 4fece9fc4e
when answer of c3 say "c3 reads the cart and finds only eggs." "c2's write replaced a version that c2 had never seen. The two should have been kept side by side, as siblings." # point: c3-result # run: buggy 6c9c96c9c9
when answer of c3 say "c3 reads both eggs and milk, which were kept as siblings." "Nothing is lost. Returning two values is not linearizable, but Dynamo does not promise that." # point: c3-result # run: fixed 4fece4fece

expect n3 cart eggs
expect violated acknowledged writes are not lost
expect violated reads see acknowledged writes
