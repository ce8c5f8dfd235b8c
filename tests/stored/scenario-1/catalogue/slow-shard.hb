# chapter: Consistency models
# position: 3140
# summary: One stalled shard delays the writes that depend on its keys, even on healthy shards.
# keywords: slowdown cascade, visibility latency, dependency check, causal consistency, straggler, concurrent writes, COPS
# digest: 03d31e6471412910 (world 3, causal-store 1)

scenario "A slow shard holds back its site"
protocol causal-store
nodes 4
seed 1
latency 30ms
disk 1ms
latency n2->n4 200ms
set resend 2s
client c1 at n1
client c2 at n2

at 50ms pause n3 for 1100ms
at 100ms c1 put photo cat
at 250ms c1 put album photo
at 500ms c2 put news rain
end 1500ms

when write of n2 say "c1 writes a photo and then an album, while n3 is paused." "Site A is not affected. But n3 holds the photos of site B, and cannot take this one." # run: this 80dbd4f746
when hide say "n4 is healthy, but has to keep the album hidden." "Its dependency check waits for n3. Any later write by c1, or by a client who read the album, would wait too." # run: this 80dbd4f746
when show of n4 say "c2's news overtakes the album, and is visible at once." "c2 never saw c1's writes, so the news is concurrent with them. Causal consistency does not order concurrent writes." # run: this 80dbd80dbd
when resume say "n3 resumes, stores the photo and answers the check." "n4 can now show the album. Causal consistency keeps requests fast, but one slow shard can make other shards stale." # run: this 80dbd80dbd

expect n4 hidden 1 at 1s
expect n4 news rain at 1s
expect n4 album photo
expect nothing is visible before its cause
