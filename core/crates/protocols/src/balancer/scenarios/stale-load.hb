# chapter: Load balancing
# position: 4150
# summary: Three balancers trust the same old load report, and all send their requests to the same server.
# keywords: stale load information, herd behaviour, thundering herd, several load balancers, least loaded, two choices
# digest: ae6865101fd1a8de (world 3, balancer 2)

scenario "Stale load reports"
protocol balancer with bug stale-load
nodes 5
seed 1
latency 250us
set balancers 3
set queue 40
set rate 80
set policy least-outstanding
set load-source reports
set health-interval 1s
client c1
end 10s

# button: "Count own requests too" fix
# button: "Pick from two choices" set policy two-choices

at 500ms say "Each server reports its load to three balancers once a second." "A balancer sees only its own requests, so it needs the reports to learn about the others'." # run: both 78e1078e10 761c5761c5
at 1400ms say "The balancers all pick the server that looked best in the last report." "They do not count the requests that they have sent since, so that server is swamped." # point: balancers # run: buggy 78e1078e10
at 7900ms say "The herd moves with every report, and p99 latency is above a second." "Acting on old information can be worse than using none." # run: buggy 78e1078e10
at 9s say "Each balancer adds its own outstanding requests to the report." "A server looks less attractive with every request that it is sent, and the p99 latency stays near 0.5 s." # run: fixed 761c5761c5

expect violated requests do not herd on one server
expect p99 > 1s at 7900ms
