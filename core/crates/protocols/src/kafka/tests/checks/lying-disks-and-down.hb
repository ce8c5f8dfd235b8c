# Every disk lies about its syncs, so the crash loses acknowledged writes. No server restarts.
protocol kafka
latency 1ms..3ms
set partitions 2
set consumers 2
set work 10ms
client c1 every 100ms send x or send u
client c2 every 100ms send x or send u
at 1s disk all lies
at 3s crash all
end 6s

expect violated acknowledged writes are not lost
expect violated in-sync replicas have every commit
