# The producer loses its disk and numbers a new message 1 again. The broker takes that for a retry.
protocol queue
client c1
at 100ms c1 publish a
at 1s wipe c1
at 1100ms restart c1
at 1200ms c1 publish b
end 2s
expect violated no confirmed message is lost
