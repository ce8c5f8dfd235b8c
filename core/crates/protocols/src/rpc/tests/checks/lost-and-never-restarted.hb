# The server loses an answered operation, and stays down.
protocol rpc
nodes 1
client c1
at 10ms c1 add 1
at 500ms wipe n1
end 1s
expect violated answered operations took effect
