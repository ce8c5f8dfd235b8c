# The power fails while the broker writes a message. After the restart, it delivers the torn record.
protocol queue with bug no-checksums
nodes 1
latency 10ms
disk 50ms
client c1
at 100ms disk b1 tears
at 200ms c1 publish a
at 220ms crash b1
at 300ms restart b1
end 2s
expect violated only published messages are processed
