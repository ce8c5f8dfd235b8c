# chapter: Retries and overload
# position: 4300
# summary: Servers fail one request in twenty, and retries hide those errors from the users.
# keywords: retry, transient error, exponential backoff, goodput, success rate, retry policy
# digest: c73d4ffe3f3b0cc0 (world 3, retries 1)

scenario "Retries and occasional errors"
protocol retries
nodes 2
seed 2
latency 1ms..2ms
set rate 60
set error-percent 5
set attempts 1
set queue 20
client c1

at 4s set attempts 3
end 9s

# figure: results
# button: "Never retry" remove at 4s set attempts
# button: "Fail half of the requests" set error-percent 50

at 1s say "The servers answer one request in twenty with an error." "c1 makes only one attempt at each request, so its users see every error." # point: results # run: this 2946d7d16b
at 4s say "c1 now makes up to three attempts, with short random pauses." "An attempt that fails is very likely to succeed the next time." # run: this 2946d2946d
at 8s say "No request has failed since c1 began to retry." "The cost is a few retries a second, or about 5% more load on average. Retries are cheap as long as failures are rare." # point: results # run: this 2946d2946d

expect overall-errors = 12 at 4s
expect overall-errors = 12
