# chapter: Logical time and ordering
# position: 660
# summary: A process must increment its own entry when it receives a message, or a send and its receipt can look the same.
# keywords: vector clock, logical clock, clock condition, receive event
# button: "Count the receipt" fix
# button: "Send from n1 to n2" tell n1 send n2
# button: "Add an event at n2" tell n2 event
# digest: a4b50ff39f2b6702 (world 3, clocks 1)

scenario "A vector clock that does not count receipts"
protocol clocks with bug receipt-not-counted
nodes 2
seed 1
latency 20ms
set clock vector

at 60ms tell n1 send n2
at 120ms tell n2 send n1
end 200ms

when send of n1 say "n1 sends a message with the vector [2 0]." "n2's vector is [0 1]." # point: n1 # run: both 8ff08d8ce6 5f875b5d00
when receive of n2 say "n2 merges the vectors to [2 1], but does not increment." "The result is still larger than the send's vector, so the bug does not show yet." # point: n2 # run: buggy 8ff08d8ce6
when receive of n1 say "n2 replies with [2 2], and n1's receipt also gets [2 2]." "The send and the receipt have the same vector, so the timestamps no longer show which came first." # point: n2 # run: buggy 8ff088ff08
when receive of n2 say "n2 merges the vectors and counts the receipt: [2 2]." "A receipt is an event like any other." # point: n2 # run: fixed 5f875b5d00
when receive of n1 say "n1 receives [2 3], counts the receipt, and has [3 3]." "Every receipt has a larger vector than its send." # point: n1 # run: fixed 5f8755f875

expect violated causes have smaller timestamps
