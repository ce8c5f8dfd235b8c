# chapter: Raft
# position: 1000
# summary: A leader must ignore acknowledgements from earlier terms, because those entries may have been overwritten.
# keywords: Raft, term, stale acknowledgement, term confusion, commit index, log replication
# digest: 320b1c48edecb5d9 (world 3, raft 2)

scenario "Raft: an acknowledgement from an old term"
protocol raft with bug count-old-acks
nodes 5
seed 17
latency 20ms..40ms
set client-timeout 5s
log n1 1 1
client c1 at n5
client c2 at n1

hold n2->n1 stored #1
at 20ms timeout n1
when leader of n1: partition n1 n2 | n3 n4 n5
at 250ms timeout n5
at 400ms c1 put x 1
at 620ms heal
at 800ms timeout n1
at 950ms c2 put x 2
when append of n1: cut n1->n2
when append of n1: cut n1->n4
when append of n1: cut n1->n5
at 1010ms deliver n2->n1 stored #1
end 1200ms

when leader of n1 say "{node} leads term {term}, but can reach only n2." "n2 will store two entries, and its acknowledgement of index 2 will be delayed in the network." # point: {node} # run: both 548185ff72 45f873ef60
when leader of n5 say "{node} wins term {term} on the other side of the partition." "That side has three of the five servers, so n5 can commit writes." # point: {node} # run: both 5481869599 45f87b33c2
when truncate of n2 say "The partition has healed, and n2's entries are overwritten." "n2 now has a single entry, from term 3. Its old acknowledgement is still in the network." # run: both 548188dd1e 45f8784bf7
when append of n1 say "n1 leads term 4, and its new entry reaches only n3." "The entry is at index 2, and n2's old acknowledgement of index 2 is about to arrive. It refers to an entry that is gone." # point: n1 # run: both 54818e3ff1 45f876cf3e
at 1060ms say "n1 ignores the old reply and does not commit." "Only acknowledgements from the current term count, and the entry is on just two of five servers." # point: n1 # run: fixed 45f8745f87

expect n1 term 2 at 240ms
expect n2 log 1 1 at 240ms
expect leader n5 at 600ms
expect n1 log 3 at 790ms
expect n2 log 3 at 790ms
expect n1 term 4 at 940ms
expect leader n1 at 940ms
expect n2 log 3
expect n1 log 3 4
expect violated acknowledged writes are on disk
