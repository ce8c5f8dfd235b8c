# chapter: Paxos
# position: 1250
# summary: A proposer must adopt the value from the highest ballot that it hears of, even if it wanted another.
# keywords: Paxos, consensus, ballot, quorum intersection, Prepare, Promise, Accept, P2c, agreement
# digest: ccfd09bd14f57ec9 (world 3, paxos 1)
# button: "Ignore the reported value" bug own-value
# button: "Crash n2" crash n2

scenario "Paxos: does a chosen value stay chosen?"
protocol paxos
nodes 3
seed 1
latency 20ms..40ms
set client-timeout 30s
client c1 at n1
client c2 at n2

drop n1->n2 accept #1
drop n1->n3 accept #1
drop n2->n1 prepare #1
drop n2->n1 accept #1
drop n2->n1 chosen #1
drop n1->n3 prepare #2
at 20ms c1 propose X
at 130ms c2 propose Y
end 1s

at 0s say "c1 will ask n1 for X, and c2 will ask n2 for Y." "The network will lose several messages, so neither proposer sees what the other one does." # run: this 959f456a69
when propose of n1 say "n1 sends Accept(1, X), but both messages are lost." "Only n1 itself accepts X. One acceptor of three is not a majority, so X is not chosen." # run: this 959f4111b8
when propose of n2 say "n2 gets promises for ballot 2 and proposes Y." "Its majority is n2 and n3. Neither has accepted anything, so n2 is free to propose its own value." # run: this 959f4959f4
when chosen of n2 say "n2 and n3 have accepted Y, so Y is chosen." ask "n1 has missed this and still wants X. What will it propose in its next ballot?" "X" "Y" # point: n2-accepted n3-accepted # run: this 959f4959f4
when take-over of n1 say "n1 wanted X, but it must propose Y." "The promises report (1, X) and (2, Y). A proposer adopts the value accepted in the highest ballot that it hears of." bears out "Y" # point: n2-reply proposal # run: this 959f4959f4
when chosen of n1 say "Y is chosen again, so c1 is also told Y." "Any two majorities share an acceptor, so every later proposer hears of Y. That is why a chosen value stays chosen." # run: this 959f4959f4

expect n1 accepted 1 X at 350ms
expect n2 accepted 2 Y at 350ms
expect answered 1 at 350ms
expect n1 accepted 4 Y
expect n1 chosen Y
expect answered 2
expect later ballots keep the chosen value
expect linearizable
