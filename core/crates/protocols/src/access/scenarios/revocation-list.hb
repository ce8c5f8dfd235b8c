# chapter: Security
# position: 5260
# summary: A service polls a list of revoked tokens, so a revocation takes effect at the next poll.
# keywords: revocation list, denylist, blocklist, polling, CRL, revocation delay
# figure: lifetimes
# button: "Poll every 200 ms" set poll-interval 200ms
# button: "Cut off the auth server" cut n1--n2
# digest: fb13d72ed1c4dff2 (world 3, access 1)

scenario "Polling a revocation list"
protocol access
nodes 2
latency 35ms
disk 2ms
set token-lifetime 4s
set revocation list
set poll-interval 1s
client c1 every 250ms read payroll
client c2

at 0s c2 allow alice read payroll
at 0s c1 login alice
at 1200ms c2 revoke alice
end 5s

at 900ms say "n2 fetches the revocation list from n1 once a second." "It checks each token against its own copy, so requests do not wait for n1." # point: n2 # run: this e0c153f35b
at 1900ms say "alice has been revoked, but n2's copy is older than that." "Until the next poll, her token still works." # run: this e0c15e0c15
when revoked say "n2 has the new list, and rejects her token." "The poll interval now limits the delay, however long the token lasts." # point: n2 # run: this e0c15e0c15

expect c1 result ok at 2s
expect n2 revoked alice
expect revoked access ends in time
