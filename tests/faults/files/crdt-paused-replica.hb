# The writes that the paused n2 never answers must not keep the history from being judged.
protocol crdt
latency 1ms..3ms
client c1 every 100ms increment n or get n or add s or remove s or get s
client c2 every 100ms increment n or get n or add s or remove s or get s
client c3 every 100ms increment n or get n or add s or remove s or get s
at 1s pause n2
end 250s
