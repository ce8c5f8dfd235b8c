# chapter: Rate limiting
# position: 4500
# summary: A client spends a burst of five tokens, is refused, and is served again once the bucket has refilled.
# keywords: rate limiting, rate limiter, token bucket, leaky bucket, GCRA, burst, throttling, HTTP 429, Retry-After
# digest: d3855cb5acf2d56a (world 3, limiter 1)

scenario "The token bucket"
protocol limiter
nodes 1
latency 40ms
set limit 1
set burst 5
set service-times constant
client c1

at 200ms c1 call
at 300ms c1 call
at 400ms c1 call
at 500ms c1 call
at 600ms c1 call
at 700ms c1 call
at 3300ms c1 call
end 4500ms

# button: "Send a request now" c1 call
# button: "Use a bucket of 2" set burst 2

at 0s say "c1 has a bucket of 5 tokens at the gateway, n1." "Each request takes one token, and the bucket gains one token per second." # point: bucket-n1-c1 # run: this 29d7290a3b
at 650ms say "A burst of five requests passes, and empties the bucket." "The size of the bucket is the largest burst that a client can send." # point: requests-c1 # run: this 29d72abc98
at 780ms say "The sixth request is refused: retry in 500 ms." "The gateway knows when the next token is due, and the backend never sees the request." # run: this 29d726122c
at 3250ms say "Three seconds after the first request, 3 tokens are back." "In the long run, a client cannot send faster than its bucket refills." # point: bucket-n1-c1 # run: this 29d726122c
at 3500ms say "The next request passes, and leaves 2 tokens." "In any span of t seconds, at most 5 + t requests can pass." # run: this 29d7229d72

expect answered = 6
expect refused = 1
expect b1 served 6
