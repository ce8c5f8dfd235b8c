# chapter: Goals
# position: 1810
# summary: What has to happen before a leader answers a read from the past.
# keywords: stale read, linearizability, partition, stale leader
# digest: 435b69e05b9ec629 (world 3, raft 2)

scenario "Make a stale leader serve a read"
protocol raft with bug read-locally
nodes 5
seed 3
latency 20ms..40ms
set client-timeout 400ms
client c1 at n1 every 250ms get x
client c2 at n4 every 250ms put x

at 20ms timeout n1
at 300ms say "n1 leads. c1 reads at n1, c2 writes. Reads ask nobody: that rule is off." "Can you make c1 read a value that was overwritten before it asked? Cut, pause, crash: all is allowed." # run: similar 587ae96a1f
at 300ms say "n1 leads, c1 reads at n1, and c2 writes." "A read now needs a majority. Try to make c1 read a stale value anyway." # run: fixed 845a5845a5
end 4s

goal "Make a stale leader serve a read" violated linearizable
