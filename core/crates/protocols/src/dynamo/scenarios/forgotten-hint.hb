# chapter: Quorums and replication
# position: 1510
# summary: Why what is kept on behalf of another is kept until the other has it.
# keywords: hinted handoff, sloppy quorum, message loss, durability
# digest: d6b8b48786d43e3c (world 3, dynamo 2)

scenario "The hint that was sent into the void"
protocol dynamo with bug forget-hint
nodes 4
seed 1
latency 20ms..40ms
disk 1ms
set w 3
set quorum sloppy
set anti-entropy off
client c1 at n1

at 20ms crash n3
at 50ms c1 put x 1
at 700ms restart n3
end 1200ms

when hint say "n3 is down. {node} stands in for {to}, and keeps a hint." # run: both 317b634cba c4b48e6fde
when hand-off say "{node} sends it to {to}, and takes that for delivered." "n3 is still down." # run: buggy 317b634cba
when restart say "n3 is back. Nobody remembers that something is for it." # run: buggy 317b6317b6
when hand-off say "{node} tries to hand the write to {to}, and keeps the hint." "n3 is still down, so no acknowledgement comes." # run: fixed c4b48e6fde
when restart say "n3 restarts, and n4 still has the hint for it." # run: fixed c4b48c4b48
when delivered say "n3 has acknowledged the write, so {node} can drop the hint." # run: fixed c4b48c4b48

expect n4 hints none at 690ms
expect violated hints are kept until delivered
