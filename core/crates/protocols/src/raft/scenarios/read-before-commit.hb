# chapter: Raft: reads
# position: 1070
# summary: A new leader must commit an entry from its own term before it answers reads.
# keywords: Raft, read index, no-op entry, commit index, stale read, linearizability
# digest: b2f8b8d541e5dd5c (world 3, raft 2)

scenario "A new leader that reads too early"
protocol raft with bug read-before-commit
nodes 3
seed 1
latency 20ms..40ms
set reads index
set client-timeout 5s
client c1 at n1
client c2 at n2

delay n3->n2 stored #1 by 300ms
at 20ms timeout n1
at 250ms c1 put x new
when answer of c1: crash n1
at 400ms timeout n2
at 450ms c2 get x
end 1s
when answer of c1 say "c1's write succeeds, and the leader, n1, crashes." "n2 has the entry on disk, but has not yet been told that it is committed." # run: both 9ae41aae2c 59b78ae937
when leader of n2 say "{node} wins term {term} and appends a no-op entry." "n3's acknowledgement of the no-op will be delayed, so n2's commit index stays behind c1's write." # point: {node} # run: buggy 9ae419ae41
when read of n2 say "{node} confirms that it leads, and answers without c1's write." "It should have waited for the no-op to commit. Only then does a new leader know which entries are committed." # point: {node} # run: buggy 9ae419ae41
when leader of n2 say "n2 leads term {term}, but does not answer the read yet." "It must first commit an entry from its own term to learn what is committed." # point: n2 # run: fixed 59b7859b78
when read of n2 say "n2 has committed that entry, and answers with c1's write." "Committing the no-op also committed every entry before it." # point: n2 # run: fixed 59b7859b78
expect leader n2 at 500ms
expect n2 commit 1 at 500ms
expect n2 log 1 1 2 at 500ms
expect violated linearizable
