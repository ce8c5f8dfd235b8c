# chapter: Quorums and replication
# position: 1455
# summary: A fallback server stores a write for a replica that is down, and hands it over when the replica returns.
# keywords: sloppy quorum, hinted handoff, hint, fallback server, availability, leaderless replication, Dynamo, preference list
# button: "Use a strict quorum" set quorum strict
# button: "Crash the stand-in" crash n4
# digest: c024e34b1be93476 (world 3, dynamo 2)

scenario "Dynamo: sloppy quorum and hinted handoff"
protocol dynamo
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

when crash say "n3, one of the three replicas of x, crashes." "A write needs W = 3 copies here. With a strict quorum, no write to x could succeed now." # run: this c4b48d1fbb
when hint say "{to} does not reply, so {node} stores x = 1 in its place." "This is a sloppy quorum: any server may stand in for a replica. n4 also keeps a hint that the write is meant for n3." # point: {node}-hint # run: this c4b48e6fde
when written say "Three servers have the write, so it is acknowledged." "The store has stayed available, but one of the three copies is on a server that reads do not normally ask." # run: this c4b48e6fde
when restart say "n3 restarts without x." "n4 has kept trying to deliver the write, and its next attempt will get through." # point: n3 # run: this c4b48c4b48
when delivered say "n3 has confirmed the write, so {node} deletes its hint." "This is hinted handoff. The value is now on all three of its proper replicas." # point: n3-values # run: this c4b48c4b48

expect answered 1 at 400ms
expect n4 hints x for n3 at 690ms
expect n4 hints none
expect n3 x 1
expect acknowledged writes are on w disks
expect hints are kept until delivered
