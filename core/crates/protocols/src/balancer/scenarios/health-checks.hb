# chapter: Load balancing
# position: 4160
# summary: Health checks find both a killed process, which refuses connections, and a crashed machine, which is silent.
# keywords: health check, probe, ejection, outlier detection, connection refused, timeout, failure detection, HAProxy, Envoy
# digest: 3e90f357f65c09e2 (world 3, balancer 2)

scenario "Health checks"
protocol balancer
nodes 4
seed 1
latency 250us
set rate 40
set timeout 1s
client c1
at 2100ms kill n2
at 4600ms restart n2
at 8100ms crash n3
end 12s

# button: "Probe every 100 ms" set health-interval 100ms
# button: "Kill n1" kill n1

at 500ms say "The balancer probes every server twice a second." "Two failed probes in a row eject a server, and two passed probes bring it back." # run: this 2bbebe59b7
when kill say "n2's process dies, and its machine refuses every connection at once." "A quarter of the requests fail until the balancer notices." # point: n2 # run: this 2bbebe87b1
when eject say "The balancer ejects n2 after 0.9 s, and the errors stop." "The other three servers take over its share." # point: n2 # run: this 2bbebe87b1
when readmit say "n2 has restarted and passed two probes, so it gets requests again." # run: this 2bbeb64675
when crash say "n3 loses power, so it does not even refuse connections." "Its requests fail only when they time out, and so do its probes." # point: n3 # run: this 2bbeb2bbeb
at 9600ms say "The balancer needs 1.4 s to eject n3." "Silence takes longer to detect than a refusal, and every client that was sent there waits a full second." # run: this 2bbeb2bbeb

expect b1 healthy 4 at 2900ms
expect b1 healthy 3 at 3100ms
expect errors = 0 at 5s
expect b1 healthy 4 at 9400ms
expect b1 healthy 3 at 9600ms
expect errors = 0
