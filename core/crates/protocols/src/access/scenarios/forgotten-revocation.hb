# chapter: Security
# position: 5290
# summary: The authorization server restarts without its revocation list, and a revoked token works again.
# keywords: revocation list, durability, restart, in-memory denylist
# figure: lifetimes
# button: "Keep revocations on disk" fix
# digest: f16aa1da32965ada (world 3, access 1)

scenario "A restart forgets a revocation"
protocol access with bug revocations-in-memory
nodes 2
latency 30ms
disk 2ms
set token-lifetime 4s
set revocation list
set poll-interval 1s
client c1 every 250ms read payroll
client c2

at 0s c2 allow alice read payroll
at 0s c1 login alice
at 1200ms c2 revoke alice
at 1500ms crash n1
at 1700ms restart n1
end 4s

when revoke say "n1 revokes alice, and puts her on its revocation list." "n2 will fetch the list at its next poll." # point: revoked # run: both 45d74c79cb 1e6841b1d5
at 1750ms say "n1 restarts with an empty list." "Her account is still disabled, but nothing records that her token is revoked." # point: revoked # run: buggy 45d7445d74
at 3500ms say "n2 keeps polling, and alice keeps reading." "A revocation has to be kept for as long as the token could be valid." # run: buggy 45d7445d74
when revoked say "n1 has rebuilt the list from its disk, and n2 rejects her token." "The restart changed nothing." # point: n2 # run: fixed 1e6841e684

expect violated revoked access ends in time
