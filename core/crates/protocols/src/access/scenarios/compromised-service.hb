# chapter: Security
# position: 5230
# summary: An attacker in the wiki takes a token that it has seen, and reads the payroll with it.
# keywords: audience, aud claim, bearer token, token replay, stolen token, lateral movement, compromised service, blast radius
# button: "Check the audience" fix
# name: n2 Wiki
# name: n3 Payroll
# digest: 808e8f1735f164e0 (world 3, access 1)

scenario "One compromised service reaches another"
protocol access with bug no-audience
nodes 3
latency 30ms
disk 2ms
client c1
client c2

at 0s c2 allow manager read wiki
at 0s c2 allow manager read payroll
at 0s c2 assign alice manager
at 100ms c1 login alice
at 200ms c1 read wiki
at 500ms tell n2 compromise
end 800ms

when permit of n2 say "alice reads the wiki with a token for n2." "The token carries all her rights, and n2 now has a copy of it." # point: token-c1 # run: both 58f48e4cf7 057065f6f7
when replay say "An attacker takes over n2, and sends her token to n3." "This is a bearer token: whoever presents it is taken for alice." # point: n2 # run: both 58f4858f48 0570605706
when permit of n3 say "The attacker reads the payroll as alice." "The signature is real, so one broken service has opened another." # point: n3 # run: buggy 58f4858f48
when wrong-audience say "n3 rejects the token, because its audience is n2." "The attacker gains nothing beyond the service that it already controls." # point: n3 # run: fixed 0570605706

expect n3 allowed 1
expect violated a token works only at its audience
