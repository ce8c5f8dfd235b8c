# chapter: Security
# position: 5270
# summary: A service that asks about every token stops working when it cannot reach the authorization server.
# keywords: token introspection, RFC 7662, fail closed, availability, single point of failure, authorization server outage
# figure: lifetimes
# button: "Wait for expiry instead" set revocation expiry
# button: "Poll a list instead" set revocation list
# digest: 47c4f268c6fb7af6 (world 3, access 1)

scenario "The authorization server is cut off"
protocol access
nodes 2
latency 35ms
disk 2ms
set token-lifetime 4s
set revocation introspection
set poll-interval 1s
client c1 every 250ms read payroll
client c2

at 0s c2 allow alice read payroll
at 0s c1 login alice
at 1400ms partition n1 | n2 c1 c2
at 3400ms heal
end 5s

at 1s say "n2 asks n1 whether the token is active, on every request." "This is introspection. A revocation would take effect almost at once." # point: n2 # run: this 34bd212598
when unverified say "n1 is cut off, so n2 refuses alice, who has done nothing wrong." "It fails closed. Every service now depends on one server for every request." # point: n2 # run: this 34bd26aebd
at 4s say "The network has healed, and alice can read again." "With expiry alone she would have noticed nothing, and with a list only once it was too old." # run: this 34bd234bd2

expect c1 result unavailable at 3s
expect c1 result ok at 4s
