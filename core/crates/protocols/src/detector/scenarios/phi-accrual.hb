# chapter: Failure detection
# position: 165
# summary: A phi accrual detector learns how regularly heartbeats arrive, and suspects a member whose silence is unusually long.
# keywords: phi accrual, adaptive timeout, failure detector, heartbeat, suspicion level, threshold, jitter, Akka, Cassandra
# button: "Add network jitter" latency 10ms..70ms
# button: "Lower the threshold to 2" set threshold 20
# digest: 6303664acdbc4718 (world 3, detector 2)

scenario "The phi accrual failure detector"
protocol detector
nodes 3
seed 1
latency 30ms
disk 1ms
set detector phi
set heartbeat 75ms
set threshold 80

at 1s crash n3
end 2s

at 100ms say "Each member records the intervals between heartbeats." "A phi accrual detector uses these measurements in place of a fixed timeout." # run: this a543634637
at 600ms say "The heartbeats have been arriving exactly 75 ms apart." "On such a steady network, even a short silence is surprising. With more jitter, the detector would wait longer." # run: this a543634637
when crash say "n3 crashes, and the suspicion level φ (phi) starts to rise." "φ = 1 means that a live member would be this late one time in 10. At φ = 2 it is one time in 100, and so on." # point: n3 # run: this a5436a5436
when suspect say "φ passes the threshold of 8, so {node} suspects n3." "The detector reacted before a second heartbeat was due. A fixed timeout of 250 ms would have waited about twice as long." # point: "φ at n2" # run: this a5436a5436

expect n1 suspects n3 at 1170ms
expect n2 suspects n3 at 1170ms
expect no live node is suspected
