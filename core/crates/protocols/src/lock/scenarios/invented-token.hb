# chapter: Security
# position: 5330
# summary: A client whose lease has expired invents a higher fencing token, and storage accepts it.
# keywords: fencing token, lying client, Byzantine client, forged token, signed token, digital signature, distributed lock
# button: "Sign the tokens" fix
# button: "Let c1 be honest" remove at 250ms tell
# button: "Let c1 invent a token" at 250ms tell c1 invent-token
# button: "Let c2 invent a token" at 300ms tell c2 invent-token
# digest: 11cf82ebf7e43de4 (world 3, lock 3)

scenario "A client invents a fencing token"
protocol lock with bug unsigned-tokens
nodes 3
seed 6
latency 20ms..40ms
set client-timeout 200ms
set lease 600ms
set first-token 33
client c1 at n1
client c2 at n1

at 10ms timeout n1
at 200ms c1 edit file one
at 250ms tell c1 invent-token
at 300ms c2 edit file two
end 2500ms

when work of c1: pause c1 for 900ms
when pause of c1 say "c1 holds the lock with token 33, and pauses for longer than its lease." "Fencing should now keep it from writing." # point: c1-file # run: both e7865e7865 f3d98f3d98
when write of s1 say "c2 has taken over, and writes with token 34." "Storage will reject any lower token from now on." # point: highest-token # run: both e7865e7865 f3d98f3d98
when invent say "c1 wakes up, and claims to have token 133." "Fencing assumes that a client shows the token that it was given." # point: c1 # run: both e7865e7865 f3d98f3d98
when answer of c1 say "Storage has accepted token 133, and c2's edit is lost." "The service is still at token 34, so storage will also reject the next honest holders." # point: highest-token # run: buggy e7865e7865
when unsigned say "Storage rejects token 133, because the service has not signed it." "A client can copy a signed token, but cannot make a new one." # point: highest-token # run: fixed f3d98f3d98

expect s1 token 133
expect violated stale lock holders cannot write
expect violated no update is lost
expect violated linearizable
