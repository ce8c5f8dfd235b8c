# chapter: Consistency models
# position: 3030
# summary: A client that can reach only a lagging replica gets no answer, because any answer would miss its own write.
# keywords: read your writes, availability, sticky availability, network partition, session guarantees, replication lag
# digest: 3fcb049e09339efa (world 3, replicas 1)
# button: "Heal the network" heal
# button: "Ask for no guarantees" set guarantees none

scenario "Session guarantees cost availability"
protocol replicas
nodes 3
seed 1
latency 30ms
disk 1ms
set election-timeout 3s..4s
set client-timeout 300ms
set client-tries 3
client c1 at n3

at 150ms partition n1 n2 c1 | n3
at 200ms c1 put comment hi
at 400ms partition n1 n2 | n3 c1
at 450ms c1 get comment
end 1500ms

when answer say "c1 posts a comment while n3 is cut off." "n1 and n2 are a majority, so the write is acknowledged. c1's session token is 1." # run: this 569e7b987c
when wait say "c1 has moved to n3's side, and asks n3 for the comment." "n3 is working and could answer at once, but it is behind the token and cannot catch up." # point: n3-1 # run: this 569e7569e7
when retry say "c1 times out and tries the other replicas." "They have the comment, but they are on the other side of the partition." # run: this 569e7569e7
when give-up say "c1 gives up without an answer." "A client that changes sides in a partition cannot have both read your writes and availability." # run: this 569e7569e7

expect answered = 1
