# The reply to the first request is late, and arrives while the client waits for the second.
protocol echo with bug any-reply
nodes 1
latency 20ms
client c1
delay n1->c1 back #1 by 200ms
at 0s c1 echo one
at 220ms c1 echo two
end 1s
expect violated linearizable
