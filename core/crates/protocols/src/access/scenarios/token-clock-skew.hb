# chapter: Security
# position: 5310
# summary: A service whose clock is behind rejects new tokens as not yet valid, unless it allows some leeway.
# keywords: clock skew, leeway, not before, nbf, exp, token expiry, token not yet valid
# figure: lifetimes
# button: "Allow 1 s of leeway" set leeway 1s
# button: "Set the clock right" remove at 0s step
# digest: 21677667c096e95d (world 3, access 1)

scenario "A token from the future"
protocol access
nodes 2
latency 50ms
disk 2ms
set token-lifetime 4s
client c1 every 250ms read payroll
client c2

at 0s c2 allow alice read payroll
at 0s c1 login alice
at 0s step n2 by -800ms
end 7s

when early say "n2's clock is 800 ms behind, so it rejects a new token as not yet valid." "n1 wrote the start and the expiry by its own clock." # point: n2 # run: this c9f14c9f14
when permit say "n2's clock reaches the token's start, and it accepts the token." "A leeway would have hidden the difference between the clocks." # run: this c9f14c9f14
at 4900ms say "The token has expired at n1, but n2 still accepts it." "A slow clock delays the expiry too, and any leeway adds to that delay." # run: this c9f14c9f14

expect c1 result "not yet valid" at 700ms
expect c1 result ok at 4900ms
