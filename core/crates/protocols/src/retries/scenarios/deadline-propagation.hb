# chapter: Retries and overload
# position: 4330
# summary: Servers drop requests whose callers have given up, and spend their time on those that can still succeed.
# keywords: deadline propagation, deadline, expired request, wasted work, timeout, retry storm
# digest: 6a524a45827432c8 (world 3, retries 1)

scenario "Dropping expired requests"
protocol retries
nodes 2
latency 1ms..2ms
set rate 35
set workers 2
set queue 50
set service-time 80ms
set service-times constant
set attempts 2
set backoff 0s
set retry-budget off
set deadlines off
client c1

at 1s pause all for 3s
at 8s set deadlines on
end 14s

# button: "Ignore the deadlines" remove at 8s set deadlines
# button: "Add a retry budget" set retry-budget on

at 7s say "In this retry storm, the servers work only on expired requests." "Each request waits 2 s in the queue, and c1's timeout is 1 s." # point: queue-n1 # run: this 6a03bf962f
at 8s say "The servers now check each request's deadline first." "Dropping an expired request takes no time, so half of each queue disappears." # point: queue-n1 # run: this 6a03b6a03b
at 10s say "Goodput is back." "All the work that the servers do now goes into replies that arrive in time." # point: replies # run: this 6a03b6a03b

expect goodput = 0 at 7s
expect goodput > 35 at 10s
