# chapter: Security
# position: 5300
# summary: A dismissed user keeps getting new tokens, because nobody checks the account on renewal.
# keywords: refresh token, token renewal, session, revocation, short-lived token
# figure: lifetimes
# button: "Check the account" fix
# digest: d11a638bff3761fd (world 3, access 1)

scenario "Renewing a revoked user's token"
protocol access with bug refresh-without-check
nodes 2
latency 30ms
disk 2ms
set token-lifetime 1500ms
client c1 every 250ms read payroll
client c2

at 0s c2 allow alice read payroll
at 0s c1 login alice
at 1200ms c2 revoke alice
end 4500ms

when revoke say "n1 revokes alice, whose token lasts only 1.5 seconds." "Her access should end when it expires." # point: n1 # run: both 1b4a61b4a6 b0935b0935
at 4s say "n1 has renewed her token twice since then." "A short lifetime helps only if each renewal checks the account." # run: buggy 1b4a61b4a6
when disabled say "Her token has expired, and n1 refuses to renew it." "Renewal is the moment at which a revocation takes effect." # point: c1 # run: fixed b0935b0935

expect violated revoked access ends in time
