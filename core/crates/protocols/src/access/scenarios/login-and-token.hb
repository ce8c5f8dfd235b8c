# chapter: Security
# position: 5200
# summary: A user logs in with two factors, and gets a signed token that a service verifies by itself.
# keywords: authentication, authorization, login, access token, JWT, JSON Web Token, OAuth, claims, single sign-on, SSO, refresh token, audit log
# button: "Read the payroll" c1 read payroll n3
# button: "Crash the auth server" crash n1
# digest: a22635488e0e2848 (world 3, access 1)

scenario "Logging in and using a token"
protocol access
nodes 3
latency 30ms
disk 2ms
client c1
client c2

at 0s c2 allow editor read wiki
at 0s c2 allow editor write wiki
at 0s c2 assign alice editor
at 150ms c1 login alice
at 300ms c1 read wiki
at 600ms c1 write wiki
at 800ms c1 read payroll n3
end 1200ms

when change say "An administrator makes alice an editor of the wiki." "Only n1, the authorization server, keeps the policy and checks passwords." # point: n1 # run: this 99c9493902
when login say "alice logs in with her password and a one-time code." "She gets a session, with which she can ask n1 for tokens." # point: c1 # run: this 99c9499df6
at 365ms say "n1 has signed a token for the service n2." "It states who she is, which roles she has, and when it expires." # point: token-c1 # run: this 99c94c8b71
when permit say "n2 verifies the signature, and lets alice read." "It never sees her password, and does not have to ask n1." # point: n2 # run: this 99c94c8b71
at 635ms say "The same token lets her write." "She can use it at n2 until it expires." # point: n2 # run: this 99c949477a
when forbid say "n3 denies her request for the payroll." "Her token for n3 proves who she is, but none of her roles allows this." # point: n3 # run: this 99c9499c94
at 1s say "All three decisions are in the audit log." "Each service stores its decisions, and sends them to n1 in the background." # point: n1 # run: this 99c9499c94

expect n2 allowed 2
expect c1 result denied
expect n1 audited 3
expect every access is permitted
expect every access is logged
