# chapter: Networks
# position: 55
# summary: A client asks a server to add to a counter, and the server replies once the change is on disk.
# keywords: remote procedure call, RPC, request and reply, fsync, durability, timeout
# button: "Crash the server" crash n1
# button: "Add 1 again" c1 add 1
# digest: 71492010e762caa3 (world 3, rpc 1)

scenario "A remote procedure call"
protocol rpc
nodes 1
seed 1
latency 30ms
disk 20ms
set retry until-answered
set client-timeout 200ms
client c1

at 100ms c1 add 1
end 700ms

when request say "c1 asks n1 to add 1 to a counter." "This is a remote procedure call (RPC). If no reply arrives within its 200 ms timeout, c1 will send the request again." # run: this 4a2fd4a2fd
when execute say "n1 adds 1 and writes the change to its disk." "It waits for the disk to sync before it replies, so that a crash cannot undo a change that it has confirmed." # point: counter # run: this 4a2fd4a2fd
when answer say "c1 gets the reply: the counter is now 1." "The reply came before the timeout, so c1 did not retry, and the operation took effect once." # point: c1 # run: this 4a2fd4a2fd

expect answered 1
expect n1 counter 1
expect no operation takes effect twice
