# chapter: Security
# position: 5020
# summary: If nobody signs the key shares, the intruder agrees on one key with each side and reads everything.
# keywords: man in the middle, MITM, Diffie-Hellman, unauthenticated key exchange, signature, transcript
# name: n1 Alice
# name: n2 Bob
# name: n3 Mallory
# digest: 79bc2306e2996296 (world 3, handshake 1)

scenario "A man in the middle"
protocol handshake with bug unsigned-key-exchange
latency 50ms
set intruder intercepts

at 100ms tell n1 call-bob
end 900ms

when swap-share say "Mallory replaces Alice's key share with her own, g^m." "A share is just a number, so Bob cannot tell whose it is." # point: mallory-1 # run: both ed06ded06d 6404064040
when establish of n1 say "Alice believes that she shares the key Kam with Bob." "Bob's certificate is real, but nothing ties it to the share, which Mallory has replaced too." # point: alice-peer # run: buggy ed06ded06d
when read say "Mallory decrypts with Kam, and encrypts with Kbm." "Everything arrives, so neither side suspects anything." # point: knows # run: buggy ed06ded06d
when untrusted say "Alice discards the reply, because its certificate is a fake." "Mallory cannot sign her share with Bob's key, and no authority vouches for her own key as Bob's." # point: alice-2 # run: fixed 6404064040

expect n3 password known
expect violated secrets stay secret
expect violated both sides agree on who is talking
expect violated accepted records come from the peer
