# chapter: Security
# position: 5280
# summary: A service that cannot reach the authorization server accepts a revoked token.
# keywords: fail open, fail closed, token introspection, revocation, partition
# figure: lifetimes
# button: "Fail closed" fix
# digest: 34ca068461bf6f08 (world 3, access 1)

scenario "Failing open lets a revoked user in"
protocol access with bug fail-open
nodes 2
latency 30ms
disk 2ms
set token-lifetime 4s
set revocation introspection
client c1 every 250ms read payroll
client c2

at 0s c2 allow alice read payroll
at 0s c1 login alice
at 1100ms cut n1--n2
at 1200ms c2 revoke alice
end 3s

when revoke say "n1 revokes alice while n2 cannot reach it." "n2 asks about every request, but gets no answer." # point: n1 # run: both 0562905629 e58b9e58b9
at 2500ms say "n2 gives up waiting each time, and lets her read." "If a service fails open, an outage switches revocation off." # run: buggy 0562905629
at 2500ms say "n2 gives up waiting each time, and refuses her." "Failing closed keeps the promise, but it would refuse every other user too." # run: fixed e58b9e58b9

expect violated revoked access ends in time
