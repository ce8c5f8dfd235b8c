# chapter: Consistency models
# position: 3130
# summary: Reading two keys from two shards can pair an old access setting with a new post, unless the client reads again.
# keywords: get transaction, multi-get, read-only transaction, COPS-GT, causal snapshot, two-round read, access control, time-of-check to time-of-use, causal consistency
# button: "Read again when needed" fix
# digest: 4d0e705d718b9191 (world 3, causal-store 1)

scenario "Two-round reads: two keys, one snapshot"
protocol causal-store with bug one-round-read
nodes 4
seed 1
latency 30ms
disk 1ms
set client-timeout 2s
client c1 at n1
client c2 at n3

delay c2->n3 get #1 by 600ms
at 50ms c1 put boss in
at 250ms c2 mget boss post
at 350ms c1 put boss out
at 450ms c1 put post quit
end 1200ms

when read of n4 say "c2, the boss, reads its access setting and c1's post." "n4 answers at once that the boss is in, as one of c1's friends. The request to n3, for the post, is delayed." # run: both c0bb713e3e c1c676c638
when write of n1 say "c1 shuts the boss out, and then posts that it will quit." "The post depends on the new setting, boss@2A, so every site applies the two in that order." # point: n1-post n2-boss # run: both c0bb7c0bb7 c1c67c1c67
when read of n3 say "The delayed request reaches n3, which returns the post." "Each reply was right when it was sent, but the two come from different moments." # run: both c0bb7c0bb7 c1c67c1c67
when answer of c2 say "c2 pairs the old setting with the new post." "The boss counts as a friend and sees the post, although no site ever held that combination." # point: c2 # run: buggy c0bb7c0bb7
when second-round say "c2 sees that the post depends on boss@2A, and fetches it." "The site must already have that version, so this second round never waits and a third is never needed." # run: fixed c1c67c1c67
when answer of c2 say "c2 gets the post, and the setting that shuts it out." "The two values form a causally consistent snapshot, so the application hides the post." # run: fixed c1c67c1c67

expect answered 4
expect violated two keys are read as one snapshot
expect violated reads respect causality
expect violated one order explains all reads
expect violated linearizable
