# Three clients use a counter and a set.
protocol crdt
latency 1ms..3ms
client c1 every 100ms increment n or get n or add s or remove s or get s
client c2 every 100ms increment n or get n or add s or remove s or get s
client c3 every 100ms increment n or get n or add s or remove s or get s
end 25s
