# chapter: Classic leader election
# position: 3360
# summary: Only a candidate removes its own ID from the ring, so its crash leaves the ID circling.
# keywords: ring election, Chang-Roberts algorithm, crash during election, hop limit, time to live
# button: "Limit IDs to one lap" fix
# digest: 7d483d0bec1e7bb5 (world 3, ring 1)

scenario "Ring election: the candidate crashes"
protocol ring with bug no-lap-limit
nodes 5
latency 30ms

at 100ms timeout n3
at 150ms crash n3
end 2200ms

when crash say "n3 has sent out the largest ID, 82, and crashes." "No other node will discard that ID, and n3 is not there to take it back." # point: n3 # run: both 440d5440d5 a8aaaa8aaa
when skip say "n2 gets no acknowledgement from n3, so it skips n3." "Skipping dead nodes keeps the ring closed." # point: n2-n4 # run: both 440d5440d5 a8aaaa8aaa
at 900ms say "ID 82 keeps circling, and nobody wins." "Each lap makes the nodes believe that an election is still under way, so none of them times out." # run: buggy 440d5440d5
when expire say "ID 82 has been all the way around, so n2 drops it." "A hop count shows that the message has missed its candidate." # run: fixed a8aaaa8aaa
when leader say "The others time out, and n1 wins with ID 61." "It has the largest ID among the nodes that are still alive." # run: fixed a8aaaa8aaa

expect violated no message circles twice
expect no leader
