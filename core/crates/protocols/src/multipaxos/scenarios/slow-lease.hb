# chapter: Paxos
# position: 1320
# summary: A leader must stop relying on its lease before the acceptors that granted it consider it expired.
# keywords: Multi-Paxos, leader lease, master lease, clock drift, stale read, linearizability
# digest: 38db02589f50296b (world 3, multipaxos 1)
# button: "Allow for clock drift" fix
# button: "Correct n1's clock" remove at 1ms drift

scenario "A Multi-Paxos lease with no margin for drift"
protocol multipaxos with bug lease-without-bound
nodes 3
seed 1
latency 10ms
disk 1ms
set heartbeat 10s
set election-timeout 30s..60s
set client-timeout 60s
set reads lease
set lease 400ms
set clock-drift-bound 1000000
client c1 at n1
client c2 at n2

drop n2->n1 prepare #1
drop n2->n1 heartbeat #1
drop n2->n1 accept #1
drop n2->n1 accept #2
at 1ms drift n1 -300000ppm
at 610ms timeout n1
at 640ms c1 put x 1
at 1045ms timeout n2
at 1070ms c2 put x 2
at 1120ms c1 get x
end 1200ms

when drift say "{node}'s clock is slow: it takes 571 ms to count 400 ms." "That is within the configured clock drift bound, which allows for a factor of two." # run: both bb31865cb4 453878ee94
when leader of n1 say "{node} leads, and each heartbeat reply grants a 400 ms lease." "During the lease, the acceptors promise nothing to other servers, so n1 can answer reads on its own." # run: buggy bb31891323
when leader of n2 say "The lease has expired for n2 and n3, and {node} takes over." "n2's messages to n1 are lost, so n1 still believes that it is the leader." # run: both bb318961dc 45387c822e
when lease-read say "{node} still trusts its lease, and returns the stale x = 1." "c2 has already written x = 2. n1 should have shortened its lease by the clock drift bound." # point: n1 # run: buggy bb318bb318
when leader of n1 say "n1 leads, and relies on only half of each 400 ms lease." "The margin allows for the other clocks running twice as fast as its own." # run: fixed 4538779c4d
at 1135ms say "n1's lease is over, so it does not answer c1's read alone." "c1 has to wait, but it never sees the old value." # run: fixed 4538745387

expect answered 2 at 1119ms
expect violated linearizable
