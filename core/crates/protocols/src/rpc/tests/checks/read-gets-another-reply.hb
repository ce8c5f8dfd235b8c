# The key of c2's read collides with that of c1's addition, so the read returns an old value.
protocol rpc with bug key-without-client
nodes 1
set keys on
client c1
client c2
at 10ms c1 add 10
at 500ms c2 read
end 1s
expect violated each client gets its own reply
