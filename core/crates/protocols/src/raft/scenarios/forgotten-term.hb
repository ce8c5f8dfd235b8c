# chapter: Raft
# position: 910
# summary: A server that forgets the current term in a crash can vote in that term a second time.
# keywords: Raft, term, currentTerm, persistent state, stable storage, crash recovery, split brain
# digest: 1727da429b9cdfe9 (world 3, raft 2)

scenario "Raft: a term that is not on disk"
protocol raft with bug forget-term
nodes 5
seed 1764
latency 20ms..40ms
client c1 every 200ms put x

at 900ms crash leader
at 1s partition n1 n2 n5 | n3 n4
at 1120ms restart n3
at 1125ms crash n2
at 1150ms partition n1 n5 | n2 n3 n4
at 1160ms restart n2
end 1500ms

when leader of n3 say "{node} leads term {term}, and terms are kept only in memory." "That is the bug: Raft requires a server to write its current term to disk before it votes." # point: {node} # run: buggy 6641d0ced1
when crash of n3 say "The leader, {node}, crashes." "The followers will time out and start an election." # run: both 6641dc72a8 f1633bf286
when election of n1 say "{node} asks for votes in term {term}." "The network is partitioned, but n1 can reach n2 and n5, which is enough for a majority." # point: {node} # run: buggy 6641d74e0f
when crash of n2 say "n2 has voted in term 2, and now it loses power." "It will restart in term 1, so term 2 will look new to it." # point: n2 # run: buggy 6641d8aa2a
when election of n4 say "{node} also asks n2 for its vote in term 2." "If n2 votes again, two candidates will each have a majority in the same term." # point: {node} # run: buggy 6641d6641d
when leader of n3 say "n3 leads term {term}. Each server stores its term on disk." "Waiting for the disk shifts the timing, so this election differs from the buggy run." # point: n3 # run: fixed f1633e39b9
when leader of n5 say "n5 wins term {term} with the votes of n1 and n2." "Both wrote the term and their vote to disk before they replied." # point: n5 # run: fixed f1633f9d04
when restart of n2 say "n2 restarts and still knows that it has voted in term 2." "It will refuse any other candidate in that term." # point: n2 # run: fixed f1633f1633
at 1380ms say "n3 can only win in a new term, term 3." "Term 2 never has a second leader." # point: n3 # run: fixed f1633f1633

expect n1 vote n3 at 800ms
expect n2 vote n1 at 1124ms
expect leader n1 at 1180ms
expect n1 term 2 at 1180ms
expect leader n4
expect n4 term 2
expect violated one leader per term
