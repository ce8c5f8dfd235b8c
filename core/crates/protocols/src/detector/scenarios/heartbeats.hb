# chapter: Failure detection
# position: 145
# summary: Members send each other heartbeats, and suspect one that has been silent for longer than a timeout.
# keywords: failure detector, heartbeat, timeout, suspicion, completeness, accuracy, detection time, crash
# button: "Pause n3 for 300 ms" pause n3 for 300ms
# button: "Use a 100 ms timeout" set timeout 100ms
# digest: 8e49415d2f7de812 (world 3, detector 2)

scenario "Heartbeats and timeouts"
protocol detector
nodes 3
seed 1
latency 30ms
disk 1ms
set heartbeat 75ms
set timeout 250ms

at 1s crash n3
end 2s

at 100ms say "Every 75 ms, each member sends the others a heartbeat." "A heartbeat says only “I am still running”. Each one that arrives restarts the timeout for its sender." # run: this 4196d0bd28
when crash say "n3 crashes, and its heartbeats stop." "A crashed node cannot announce its crash, so n1 and n2 still believe that it is alive." # point: n3 # run: this 4196d4196d
when suspect say "{node} has heard nothing from n3 for 250 ms and suspects it." "The timeout spans three heartbeats, so a single lost heartbeat would not cause a suspicion." # point: {node} # run: this 4196d4196d
at 1400ms say "Both surviving members now suspect n3." "The detector was complete, because it noticed the crash, and accurate, because it suspected no live member." # run: this 4196d4196d

expect n1 suspects none at 1200ms
expect n2 suspects none at 1200ms
expect n1 suspects n3
expect n2 suspects n3
expect every crashed node is suspected
expect no live node is suspected
