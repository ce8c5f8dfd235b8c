# chapter: Security
# position: 5220
# summary: A user writes a permission into his own token, and a service that skips the signature believes it.
# keywords: forged token, token tampering, signature verification, JWT, privilege escalation
# button: "Verify the signature" fix
# digest: 9ee0d647a423866d (world 3, access 1)

scenario "An edited token"
protocol access with bug no-signature-check
nodes 2
latency 30ms
disk 2ms
client c1
client c2

at 0s c2 allow intern read wiki
at 0s c2 assign bob intern
at 100ms c1 login bob
at 200ms c1 write payroll
at 500ms c1 forge write payroll
end 800ms

when forbid say "bob is an intern, so n2 does not let him write the payroll." "The service decides by the rules in his token." # point: n2 # run: both fdeecef17b 6ef98ebed9
when forge say "bob writes the missing permission into his token." "Anyone who holds a token can read and edit it, but only n1 can sign one." # point: token-c1 # run: both fdeecfdeec 6ef986ef98
when permit say "n2 believes the edited token, and lets him write." "Without a signature check, a token is only what its holder says about himself." # point: n2 # run: buggy fdeecfdeec
when bad-signature say "n2 rejects the token, because the signature does not match." "n1 signed the original claims, and any change to them shows." # point: n2 # run: fixed 6ef986ef98

expect violated every access is permitted
