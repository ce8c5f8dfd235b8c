# chapter: Load balancing
# position: 4140
# summary: Round robin keeps feeding a slow server, whereas least outstanding requests routes around it.
# keywords: least outstanding requests, least connections, round robin, weighted round robin, limping server, gray failure, straggler
# digest: 1f93ec9992b6a43e (world 3, balancer 2)

scenario "One slow server"
protocol balancer
nodes 4
seed 1
latency 250us
set rate 60
set queue 10
set timeout 5s
client c1
at 3s set n2 service-time 160ms
at 9s set policy least-outstanding
end 15s

# button: "Stay with round robin" remove at 9s set policy
# button: "Pick from two choices" set policy two-choices

at 3s say "n2 becomes four times slower, but it still passes its health checks." "It can now finish about 6 requests per second, and round robin keeps sending it 15." # point: n2 # run: this fe1923c754
at 7s say "n2's queue is full, while no request waits at the other servers." "The p99 latency is almost 2 s, and n2 refuses what it cannot hold." # point: queue-n2 # run: this fe1923c754
at 9s say "The balancer switches to least outstanding requests." "It picks the server that owes it the fewest replies, so a slow server is chosen less often." # point: b1 # run: this fe192fe192
at 14s say "n2 has worked off its queue, and now gets only what it can handle." "No request is refused any more, and the p99 latency is below half a second." # run: this fe192fe192

expect n2 held >= 10 at 7s
expect p99 > 1700ms at 7s
expect p99 < 2s at 7s
expect errors > 0 at 7s
expect errors = 0 at 14s
expect p99 < 500ms at 14s
