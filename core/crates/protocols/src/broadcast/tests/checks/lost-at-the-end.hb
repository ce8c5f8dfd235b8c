# n2 loses a message that it has acknowledged, and the run ends before the sender takes another step.
protocol broadcast
nodes 2
latency 10ms
set resend 10s
at 10ms tell n1 broadcast 7
at 500ms wipe n2
end 1s
expect violated missed messages are sent again
