# chapter: Names and content delivery
# position: 4840
# summary: A resolver hands out an old answer with its full time to live, and a client keeps a retired address for too long.
# keywords: TTL, time to live, stale DNS, DNS cache, migration
# figure: names
# button: "Count the TTL down" fix
# digest: 47602dcb23a88ca0 (world 3, cdn 1)

scenario "A time to live that starts again"
protocol cdn with bug ttl-restarts
nodes 2
latency 40ms
set dns-ttl 2s
client c1 at n1
client c2 at n1

at 100ms c1 resolve www
at 600ms tell d3 point n2
at 1900ms c2 resolve www
at 3s c2 get page
end 3600ms

at 650ms say "The operator moves www from n1 to n2." "The old address has a time to live of 2 s, so nobody should use it after that." # point: d3 # run: both 666893ef8a 45b7f4a779
at 1985ms say "The resolver gives c2 the old address for a full 2 s." "Its own copy is about to expire, and c2's copy will outlive it." # point: c2 # run: buggy 66689ec3ac
at 1985ms say "The resolver gives c2 the old address for 0.4 s." "That is what is left, so both copies expire together." # point: c2 # run: fixed 45b7f0730e
at 3020ms say "c2 still sends its request to n1." "Every cache that starts the count again adds a whole time to live." # point: c2 # run: buggy 6668966689
at 3165ms say "c2 has looked the name up again, and goes to n2." "One time to live after the change, the old address is gone everywhere." # point: c2 # run: fixed 45b7f45b7f

expect violated no dns answer outlives its ttl
