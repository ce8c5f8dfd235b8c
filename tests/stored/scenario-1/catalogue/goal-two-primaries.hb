scenario "Make two primaries of one"
protocol primary-backup
nodes 3
seed 2
latency 20ms..40ms
set mode async
set epochs off
client c1 at n1 every 200ms put x
client c2 at n2 every 200ms put y

at 300ms say "n1 is the primary. n2 takes over when it hears nothing any more." "That is all that keeps them apart. Make two primaries, and lose a write that a client was told of."
end 4s

goal "Make two primaries" violated one primary at a time
goal "Lose a write that was acknowledged" violated acknowledged is not lost
