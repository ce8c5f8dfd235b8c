# chapter: Raft
# position: 920
# summary: Voters must compare logs, or a server that missed a committed write can become the leader.
# keywords: Raft, election restriction, up-to-date log, leader completeness, lost write
# digest: 82afe4663df151d4 (world 3, raft 2)

scenario "Raft's election restriction"
protocol raft with bug vote-for-anyone
nodes 3
seed 1
latency 20ms..40ms
client c1 at n1 every 150ms put x

at 20ms timeout n1
at 440ms partition n3 | n1 n2
at 595ms crash n1
at 597ms heal
at 600ms timeout n3
end 800ms

when leader of n1 say "{node} leads term {term}, and voters do not compare logs." "That is the bug: a server must refuse to vote for a candidate whose log is behind its own." # point: {node} # run: buggy a0c9447ba2
when partition say "A partition cuts n3 off." "n1 and n2 are a majority, so they commit the next write without n3." # run: both a0c943456d 60bea3be89
when crash say "{node} crashes, and n3 is about to ask n2 for its vote." "n3 lacks the committed entry at index 3. n2 has that entry and should refuse, but it does not check." # point: {node} # run: buggy a0c9411640
when leader of n1 say "n1 leads term {term}. Voters compare logs before they vote." "This is the election restriction, in section 5.4.1 of the Raft paper." # point: n1 # run: fixed 60beaf12a6
when crash say "n1 crashes, and n3 is about to ask n2 for its vote." "n3 missed the last write while it was cut off." # point: n1 # run: fixed 60bea0a9b0
at 680ms say "n2 has refused to vote, because n3's log is behind its own." "Every majority includes a server with each committed entry, so a candidate that lacks one cannot win." # point: n2 # run: fixed 60bea60bea

expect leader n1 at 590ms
expect committed 3 at 590ms
expect n2 log 1 1 1 at 590ms
expect n3 log 1 1 at 590ms
expect leader n3
expect violated committed entries survive
