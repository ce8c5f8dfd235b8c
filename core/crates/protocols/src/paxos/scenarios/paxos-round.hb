# chapter: Paxos
# position: 1245
# summary: A proposer gets a value chosen in two phases, Prepare and Accept, each of which needs a majority.
# keywords: Paxos, single-decree Paxos, Synod, consensus, proposer, acceptor, learner, ballot, proposal number, Prepare, Promise, Accept, majority
# digest: 98df0be9bad4c6c2 (world 3, paxos 1)
# button: "Crash the proposer" crash n1
# button: "Crash one acceptor" crash n2

scenario "Paxos: one round"
protocol paxos
nodes 3
seed 1
latency 30ms
disk 1ms
set client-timeout 30s
client c1 at n1
client c2 at n3

at 20ms c1 propose X
at 400ms c2 propose Y
end 800ms

at 0s say "Three servers use Paxos to agree on one value." "Each plays three roles: a proposer suggests a value, acceptors vote on it, and learners find out which value was chosen." # run: this 4a71de7928
when prepare say "Phase 1: {node} becomes a proposer and sends Prepare({term})." "c1 has asked it to propose X. The number 1 is its ballot, which identifies this attempt and ranks it against others." # run: this 4a71d284cd
when promise of n2 say "The acceptors reply with a Promise." "Each promises to refuse lower ballots from now on, and reports the last value that it accepted. So far there is none." # run: this 4a71d284cd
when propose say "Phase 2: a majority has promised, so {node} sends Accept({term}, X)." "No promise reported an accepted value, so n1 is free to propose its own." # point: proposal # run: this 4a71d284cd
at 145ms say "The acceptors have accepted X, so X is chosen." "A value is chosen as soon as a majority accepts it in the same ballot, even before any server knows that." # point: n1-accepted n2-accepted n3-accepted # run: this 4a71d284cd
when chosen say "{node} hears from a majority and learns that X is chosen." "It tells c1 and the other learners. The two phases took one round trip each." # run: this 4a71d284cd
when answer of c2 say "c2 proposes Y, but is told that X was chosen." "Once a value is chosen, it never changes." # run: this 4a71d4a71d

expect n1 chosen unknown at 145ms
expect committed 1 at 145ms
expect n1 accepted 1 X
expect n2 chosen X
expect n3 chosen X
expect answered 2
expect linearizable
