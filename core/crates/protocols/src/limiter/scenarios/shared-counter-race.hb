# chapter: Rate limiting
# position: 4540
# summary: Two gateways read the same count from a shared store, and both spend the last token.
# keywords: distributed rate limiting, shared counter, Redis, race condition, lost update, read-modify-write, atomic increment, check-then-act
# digest: aa8c74fd69a0ad9b (world 3, limiter 1)

scenario "Two gateways and the last token"
protocol limiter with bug read-then-write
nodes 2
latency 40ms
set sharing counter
set limit 1
set burst 1
set service-times constant
client c1

at 50ms c1 call
at 70ms c1 call
end 600ms

# button: "Check and take in one step" fix

at 0s say "The gateways keep c1's bucket at a shared counter, r1." "The bucket holds one token." # point: bucket-r1-c1 # run: both b12803556b 5d7680ca29
at 155ms say "Both gateways have read the bucket, and both see the token." "Neither has written the new count back yet." # point: n1 n2 # run: buggy b1280b1280
at 400ms say "Both requests have passed on one token." "Checking and taking a token must be one atomic step at the counter." # run: buggy b1280b1280
at 400ms say "The counter gave the token to n1, and refused n2." "It checks and takes in one step, so nothing can come in between." # run: fixed 5d7685d768

expect answered = 2
expect violated no client exceeds its limit
