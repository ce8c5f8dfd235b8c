# chapter: Raft: membership and snapshots
# position: 1150
# summary: A Raft cluster replaces all three of its servers at once, by briefly requiring a majority of both groups.
# keywords: Raft, joint consensus, membership change, reconfiguration, configuration
# digest: 5481696290ffb180 (world 3, raft 2)

scenario "Joint consensus"
protocol raft
nodes 6
seed 1
latency 20ms..40ms
set heartbeat 150ms
set election-timeout 500ms..900ms
set client-timeout 600ms
set no-op on
set pre-vote on
set check-quorum on
set members 3
client c1 every 150ms put x

at 1s tell leader members n4 n5 n6
end 4s

at 0s say "n1, n2 and n3 are to be replaced by n4, n5 and n6." "If each server simply switched when it heard the news, the old and the new group could each elect a leader." # run: this f0f63416d1
when leader say "{node} leads term {term} in the old configuration." "When it is asked to change the members, it will first bring the new servers up to date." # point: {node} # run: this f0f63416d1
when joint say "{node} appends a joint configuration at index {index}." "Every commit and every election now needs a majority of the old servers and a majority of the new ones." # point: {node} # run: this f0f63f0f63
when change say "Both majorities agree, so {node} appends the new configuration." "This entry lists only n4, n5 and n6. The old servers can no longer decide anything alone." # run: this f0f63f0f63
when leave say "The new configuration is committed, and {node} steps down." "It managed the change to the end, although it is not one of the new members." # run: this f0f63f0f63
when leader of n6 say "The new members elect n6 for term {term}." "The old servers can now be shut down." # run: this f0f63f0f63

expect n3 state outside at 1500ms
expect n1 members n1 n2 n3 and n4 n5 n6
expect n4 members n4 n5 n6
expect n5 members n4 n5 n6
expect n6 members n4 n5 n6
expect leader n6
expect committed 8
expect linearizable
