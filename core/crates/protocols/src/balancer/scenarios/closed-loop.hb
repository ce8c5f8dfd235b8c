# chapter: Load balancing
# position: 4120
# summary: Users who wait for their replies slow down with the server, so a closed-loop load test hides an overload.
# keywords: closed loop, open loop, load testing, coordinated omission, think time, benchmark
# digest: 19e63974ec3ec11a (world 3, balancer 2)

scenario "Open and closed loops"
protocol balancer
nodes 1
seed 1
latency 50us
set service-time 10ms
set rate 60
set users 3
set queue 100
set timeout 5s
client c1
at 4s set service-time 25ms
at 9s set users 0
end 14s

# button: "Use an open loop at once" set users 0

at 1s say "Three users each wait for a reply, pause, and then ask again." "This is a closed loop, and many load-testing tools work this way. It aims at 60 requests per second." # point: c1 # run: this 3495026d59
at 4s say "The server slows down to 40 requests per second." # run: this 34950bd7a8
at 7s say "The load has fallen by itself, and the latency still looks harmless." "At most three requests can ever be open, so a closed loop cannot build a long queue." # run: this 34950bd7a8
at 9s say "Now the same 60 requests per second come from an open loop." "On a public service, new visitors arrive whether or not the earlier ones have been answered." # run: this 3495034950
at 13s say "The queue fills up, and the mean latency is above a second." "The server is as slow as before. The closed loop hid that, because it stopped sending while it waited." # point: queue-n1 # run: this 3495034950

expect load < 40 at 7s
expect mean-latency < 70ms at 7s
expect queue-depth <= 2 at 8s
expect queue-depth > 90 at 13s
expect mean-latency > 1s at 13s
