# chapter: Security
# position: 5040
# summary: A clock that runs ahead makes a valid certificate look expired, and no handshake succeeds.
# keywords: certificate expiry, clock skew, validity period, handshake failure, retry
# name: n1 Alice
# name: n2 Bob
# name: n3 Mallory
# digest: 5e8e73cf8300459f (world 3, handshake 1)
# button: "Keep Alice's clock right" remove at 50ms step; remove at 700ms step

scenario "A certificate seems to expire"
protocol handshake
latency 50ms
set certificate-lifetime 3s
set handshake-timeout 700ms

at 50ms step n1 by 5s
at 100ms tell n1 call-bob
at 700ms step n1 by -5s
end 1500ms

when step say "Alice's wall clock jumps 5 s ahead." "The certificates are valid for the first 3 s of the run." # run: this 408e0c2e06
when expired say "By Alice's clock, Bob's certificate has expired." "She discards a perfectly good reply." # point: alice-2 # run: this 408e05a320
when retry say "Alice's clock is right again, and she starts a new handshake." "Each attempt uses a new key share." # run: this 408e0408e0
when establish of n2 say "This time the handshake succeeds." "Checking a certificate takes a clock that is roughly right." # point: bob-peer # run: this 408e0408e0

expect n1 last expired at 400ms
expect n2 peer Alice
expect both sides agree on who is talking
