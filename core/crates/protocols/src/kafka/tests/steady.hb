# Two producers send to two partitions, which a group of two consumers reads.
protocol kafka
latency 1ms..3ms
set partitions 2
set consumers 2
set work 10ms
client c1 every 100ms send x or send u
client c2 every 100ms send x or send u
end 20s
