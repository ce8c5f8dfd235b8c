# chapter: Paxos
# position: 1300
# summary: A new leader that looks for gaps in its own log, instead of in the promises, can overwrite a chosen command.
# keywords: Multi-Paxos, no-op, leader change, lost write, agreement
# digest: 2b2b3ac9786c6979 (world 3, multipaxos 1)
# button: "Keep the reported value" fix

scenario "Multi-Paxos: a no-op over a chosen command"
protocol multipaxos with bug no-op-over
nodes 3
seed 1
latency 30ms
disk 1ms
client c1 at n1
client c2 at n3

drop n1->n3 accept #1
at 20ms timeout n1
at 160ms c1 put x 1
at 300ms crash n1
at 400ms timeout n3
at 600ms c2 get x
end 900ms

when leader of n1 say "{node} leads ballot {term}." "c1 is about to send it a write, x = 1." # run: both 4a6c96d251 1cbef72960
when chosen of n1 say "n1 and n2 have accepted the write, so slot {index} is chosen." "The Accept to n3 was lost, but c1 is told that its write succeeded." # run: both 4a6c9fd9de 1cbef26fbf
when crash say "{node} crashes, and n3 has nothing in slot 1." "n2 is the only running server that has the write." # point: n3-1 # run: both 4a6c9c85eb 1cbeff9482
when leader of n3 say "{node} leads ballot {term} and proposes a no-op for slot 1." "That is the bug: n2's promise reports the write, but n3 looks only at its own log and sees a gap." # run: buggy 4a6c9b717a
when chosen of n3 say "The no-op is chosen in slot {index}, and c1's write is lost." "A no-op is only safe in a slot for which no promise reports a value." # point: n3-1 # run: buggy 4a6c9b717a
when leader of n3 say "n3 leads ballot {term} and proposes the write that n2 reports." "A no-op is only for a slot in which nobody in the quorum has accepted anything." # run: fixed 1cbef2c519
when chosen of n3 say "The same command is chosen again in slot {index}." "Choosing the same value twice does no harm." # run: fixed 1cbef2c519
when answer of c2 say "c2 reads x = {value}." "The write survived the change of leader." # run: fixed 1cbef1cbef

expect answered 1 at 299ms
expect n1 x 1 at 299ms
expect violated later ballots keep the chosen value
expect violated one value per slot
expect violated all servers apply the same commands
expect violated linearizable
