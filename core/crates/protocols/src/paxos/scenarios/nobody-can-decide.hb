# chapter: Paxos
# position: 1280
# summary: If messages can be delayed without limit, a scheduler can keep a consensus protocol from ever deciding.
# keywords: FLP impossibility, Fischer Lynch Paterson, Paxos, consensus, asynchronous system, partial synchrony, adversary, termination, liveness
# digest: 48ae9d874ce60d41 (world 3, paxos 1)
# button: "Bound the delays now" adversary within 45ms

scenario "The FLP impossibility result"
protocol paxos
nodes 3
seed 1
latency 20ms..40ms
set client-timeout 30s
client c1 at n1
client c2 at n2

at 0s adversary
at 20ms c1 propose X
at 40ms c2 propose Y
at 2600ms adversary within 45ms
end 4s

when prepare of n1 say "n1 wants X and n2 wants Y, but the network is hostile." "An adversarial scheduler delays messages to prevent a decision. It loses no message and crashes no server." # run: this 04aea516ea
when propose say "{node} proposes X, and one more acceptance would choose it." "The scheduler holds back exactly those Accept messages until a higher ballot has made them useless." # point: {node} # run: this 04aea516ea
when abandon say "{node} is refused, and backs off before it tries again." "A random back-off does not help here, because the scheduler can hold a message for as long as it needs to." # run: this 04aea516ea
at 1200ms say "Ballot follows ballot, and still no value is chosen." ask "If the delays have no limit, whose value will be chosen?" "n1's" "n2's" "Possibly neither" # run: this 04aea516ea
at 2600ms say "From now on, every message arrives within 45 ms." "The scheduler could have gone on for ever. With a bound on delays, it must deliver messages even if they decide." bears out "Possibly neither" # run: this 04aea04aea
when chosen say "X is chosen at last, and Paxos was safe throughout." "Fischer, Lynch and Paterson proved that without timing bounds, no deterministic protocol that tolerates a crash always decides." # run: this 04aea04aea

expect answered 0 at 2600ms
expect n1 chosen unknown at 2600ms
expect n2 chosen unknown at 2600ms
expect answered 2
expect one value is chosen
expect promises are kept
