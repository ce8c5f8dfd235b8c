# chapter: Paxos
# position: 1270
# summary: Two proposers that retry at once can keep interrupting each other, so that no value is ever chosen.
# keywords: Paxos, duelling proposers, dueling proposers, livelock, randomized backoff, distinguished proposer, liveness
# digest: c67b70f5094233ee (world 3, paxos 1)
# figure: ballots
# button: "Add a random back-off" set back-off 50ms..400ms
# button: "Pause n2 for 300 ms" pause n2 for 300ms

scenario "Paxos: duelling proposers"
protocol paxos
nodes 3
seed 1
latency 30ms
disk 1ms
set back-off 0s
set round-timeout 5s
set client-timeout 30s
client c1 at n1
client c2 at n2

at 0s cut n1--n2
at 0s disk n3 slow by 20ms
at 20ms c1 propose X
at 90ms c2 propose Y
at 2300ms pause n2 for 300ms
end 3300ms

when prepare of n1 say "{node} wants X, and sends Prepare({term})." "n1 and n2 cannot reach each other, so each needs n3 for a majority." # run: this f955f83a8f
when prepare of n2 say "{node} wants Y, and sends Prepare({term})." "n3 will promise this higher ballot before n1's Accept arrives." # run: this f955f38791
when refuse of n3 say "{node} refuses n1's Accept, because it has promised ballot 2." "n1 has no back-off, so it will retry at once with an even higher ballot." # run: this f955f38791
when abandon of n2 say "Now {node} is refused, and it retries with a higher ballot too." "Each new Prepare reaches n3 just before the rival's Accept. This is a livelock: both keep working, but neither finishes." # run: this f955f38791
when pause say "{node} pauses for 300 ms." "This has the same effect as a back-off: one proposer waits long enough for the other to finish." # point: n2 # run: this f955ff955f
when chosen say "{node} completes both phases, and X is chosen in ballot {term}." "Real systems avoid duels by waiting for a random time, or by electing one leader to do all the proposing." # run: this f955ff955f

expect answered 0 at 2299ms
expect n1 chosen unknown at 2299ms
expect answered 2
expect n1 chosen X
expect n2 chosen X
expect one value is chosen
