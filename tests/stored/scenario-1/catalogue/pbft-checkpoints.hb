# chapter: Byzantine faults
# position: 3560
# summary: A stable checkpoint lets the replicas discard their logs, and lets one that was down catch up without trusting anyone.
# keywords: PBFT, Byzantine fault tolerance, BFT, stable checkpoint, garbage collection, state transfer, water marks, recovery
# digest: 8d1531664ee2e30d (world 3, pbft 1)

scenario "PBFT checkpoints and state transfer"
protocol pbft
nodes 4
seed 1
latency 28ms..32ms
set checkpoint-every 2
client c1

at 20ms c1 put x 1
at 200ms crash n4
at 220ms c1 put x 2
at 500ms restart n4
end 900ms

when crash say "n4 crashes after the first request." "The other three replicas are still a quorum, so they carry on." # run: this 764a70694c
when checkpoint say "After request 2, each replica signs a digest of its state." "Here the replicas take such a checkpoint after every second request." # run: this 764a7e56e1
when stable say "Three matching signatures make checkpoint 2 stable." "The replicas discard their logs up to that point, including the request that n4 has missed." # run: this 764a7e56e1
when resend of n4 say "n4 has restarted, and asks for what it has missed." "Nobody can resend request 2, so the others send their state instead." # run: this 764a7764a7
when install say "n4 checks the state against the signatures and installs it." "It does not have to trust the sender, because a quorum has signed the digest of the correct state." # run: this 764a7764a7

expect n4 x 2
expect n4 stable 2
expect n1 slots 0
expect checkpoints agree
