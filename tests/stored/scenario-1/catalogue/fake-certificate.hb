# chapter: Security
# position: 5030
# summary: A signature proves nothing unless the certificate is checked, because the intruder can sign too.
# keywords: certificate validation, self-signed certificate, certificate authority, hostname verification, man in the middle, TLS
# name: n1 Alice
# name: n2 Bob
# name: n3 Mallory
# digest: ffe00c1476db88be (world 3, handshake 1)

scenario "A fake certificate"
protocol handshake with bug any-certificate
latency 50ms
set intruder intercepts

at 100ms tell n1 call-bob
end 900ms

when respond say "Bob signs a handshake in which Mallory has replaced Alice's share." "Alice would not accept that signature, so Mallory needs another." # point: bob-2 # run: both 3c1473c147 6404064040
when establish of n1 say "Mallory signs with her own key, and claims that it is Bob's." "The signature matches the certificate, and Alice does not ask who issued it." # point: alice-2 # run: buggy 3c1473c147
when read say "Mallory reads Alice's password." "The channel is encrypted and signed, but it leads to the wrong party." # point: knows # run: buggy 3c1473c147
when untrusted say "Alice discards the reply: its certificate is a fake." "Mallory has a real certificate too, but that one says “Mallory”." # point: alice-2 # run: fixed 6404064040

expect n3 password known
expect violated both sides agree on who is talking
expect violated secrets stay secret
expect violated accepted records come from the peer
