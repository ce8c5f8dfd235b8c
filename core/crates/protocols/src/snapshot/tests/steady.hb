# Two clients transfer money while a third takes snapshots.
protocol snapshot
client c1 every 20ms transfer
client c2 every 20ms transfer
client c3 every 200ms snapshot
end 120s
