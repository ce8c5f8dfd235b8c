# Storage cannot tell the former holder from the next one, because both have token 33.
protocol lock with bug tokens-from-memory
nodes 3
seed 6
latency 20ms..40ms
set client-timeout 400ms
set first-token 33
set look off
set work 500ms
client c1 at n1
client c2 at n2
at 10ms timeout n1
at 200ms c1 edit file one
at 600ms pause c1 for 2s
at 700ms crash n1
at 710ms timeout n2
at 1200ms c2 edit file two
end 5s
expect violated fencing tokens are unique
expect violated fencing tokens increase
expect violated stale lock holders cannot write
expect violated no update is lost
expect violated clients see one copy
