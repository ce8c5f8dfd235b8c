# chapter: Security
# position: 5210
# summary: An attacker who has seen a password and a one-time code logs in with the same code.
# keywords: two-factor authentication, 2FA, MFA, second factor, one-time code, one-time password, OTP, TOTP, phishing, replay attack
# button: "Accept each code once" fix
# digest: 279d87d287f28be5 (world 3, access 1)

scenario "A one-time code that works twice"
protocol access with bug code-reusable
nodes 2
latency 30ms
disk 2ms
client c1
client c2

at 50ms c1 login alice
at 250ms c1 leak
at 450ms c2 impersonate alice
end 800ms

when login say "alice logs in with her password and a one-time code." "The code comes from her phone, and changes every 30 seconds." # point: c1 # run: both d1a145e254 fec23a0ec2
when leak say "An attacker has seen what she typed." "The password alone is not enough, but the code is still current." # point: c2 # run: both d1a1495e2e fec23e07fc
at 515ms say "n1 accepts the same code again, and the attacker is logged in as alice." "A code is only a one-time code if the server remembers that it was used." # point: c2 # run: buggy d1a14d1a14
when used-code say "n1 refuses the code, because it has been used." "The attacker needs the next code, which only alice's phone can produce." # point: n1 # run: fixed fec23fec23

expect c2 user alice
expect violated a code works once
