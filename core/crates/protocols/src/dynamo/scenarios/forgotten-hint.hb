# chapter: Quorums and replication
# position: 1460
# summary: A fallback server must keep its hint until the replica has confirmed the write.
# keywords: hinted handoff, hint, sloppy quorum, message loss, durability, Dynamo, acknowledgement
# button: "Keep the hint" fix
# digest: d6b8b48786d43e3c (world 3, dynamo 2)

scenario "Dynamo: deleting a hint too early"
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

when hint say "{to} is down, so {node} stores x = 1 in its place." "n4 keeps a hint, which reminds it to hand the write over to n3 later." # point: {node}-hint # run: both 317b634cba c4b48e6fde
when hand-off say "{node} sends the write to {to} and deletes the hint at once." "n3 is still down, so the message is lost. Sending a message is not the same as delivering it." # run: buggy 317b634cba
when restart say "n3 restarts, but the write is never handed over." "No server remembers that n3 is missing x. It stays stale until read repair or anti-entropy notices." # point: n3 # run: buggy 317b6317b6
when hand-off say "{node} sends the write to {to}, and keeps the hint." "n3 is still down, so no acknowledgement comes." # run: fixed c4b48e6fde
when restart say "n3 restarts, and n4 still has the hint for it." "n4's next attempt will get through." # point: n3 # run: fixed c4b48c4b48
when delivered say "n3 has confirmed the write, so {node} deletes its hint." "All three replicas of x now have the value." # run: fixed c4b48c4b48

expect n4 hints none at 690ms
expect violated hints are kept until delivered
