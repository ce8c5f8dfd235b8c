# chapter: Messaging
# position: 2521
# summary: The broker takes a slow consumer for a dead one, and hands its message to a second consumer.
# keywords: visibility timeout, heartbeat, redelivery, duplicate, SQS, acknowledgement timeout
# button: "Extend it with heartbeats" fix
# button: "Raise the timeout to 1 s" set visibility-timeout 1s
# digest: ab60be36588672c1 (world 3, queue 1)

scenario "A visibility timeout shorter than the work"
protocol queue with bug timeout-shorter-than-work
nodes 2
latency 30ms
disk 2ms
set work 800ms
set visibility-timeout 500ms
set delivery-limit 2
client c1

at 100ms c1 publish job
end 1800ms

when work say "n1 starts 800 ms of work on m1." "The message's visibility timeout is only 500 ms." # point: n1 # run: both 3e7243e724 ef3e6ef3e6
when expire say "The timeout expires while n1 is still working." "The broker cannot tell a slow consumer from a dead one, so it sends m1 to n2 as well." # point: m1 # run: buggy 3e7243e724
when done of n1 say "n1 finishes, but its acknowledgement comes too late." "n2 is doing the same work, and will be too slow as well." # run: buggy 3e7243e724
at 1600ms say "m1 was processed twice, without any fault." "The timeout must be longer than the work, or the consumer must keep extending it." # point: n1 n2 # run: buggy 3e7243e724
at 650ms say "n1's heartbeats keep extending the timeout." "The timeout can stay short, so a real crash is still noticed quickly." # run: fixed ef3e6ef3e6
when ack say "n1 acknowledges m1, which was processed once." "The work took longer than the timeout, but the broker knew that n1 was still on it." # run: fixed ef3e6ef3e6

expect violated no message is processed twice
