# chapter: Load balancing
# position: 4100
# summary: A balancer spreads requests over three servers, and Little's law links rate, latency and open requests.
# keywords: load balancer, round robin, reverse proxy, utilisation, utilization, Little's law, latency percentiles, p99, throughput
# digest: 203d3693e855eaec (world 3, balancer 2)

scenario "A load balancer and three servers"
protocol balancer
nodes 3
seed 1
latency 250us
set rate 50
client c1
end 12s

# button: "Pick the least outstanding" set policy least-outstanding
# button: "Pick at random" set policy random
# button: "Kill n2" kill n2

at 1s say "The balancer sends each request to the next server in turn." "This policy is called round robin. Each server works on one request at a time, for 40 ms on average." # point: b1 # run: this 3fba83fba8
at 4s say "The servers are busy two thirds of the time, and yet requests queue." "Requests arrive at random and differ in size, so they sometimes come faster than a server finishes them." # run: this 3fba83fba8
at 8s say "The slowest requests take far longer than the mean." "The dashed line is the 99th percentile, or p99: only one request in a hundred is slower." # run: this 3fba83fba8
at 11900ms say "On average, 3.8 requests were open at a time." "That is Little's law: 51 requests per second times a mean latency of 74 ms." # point: c1 # run: this 3fba83fba8

expect overall-errors = 0
expect n1 mean-utilisation > 60
expect n1 mean-utilisation < 72
expect c1 mean-open 3.8
expect overall-mean-latency > 73500us
expect overall-mean-latency < 74500us
expect overall-p99 > 250ms
