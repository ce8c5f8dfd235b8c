# A time to live that was replaced long ago does not excuse a stale value.
protocol cache with bug hit-renews-ttl
nodes 1
latency 1ms
set ttl 3s
client c1 every 100ms get x
client c2
at 0s cut c2->n1 delete
at 100ms set ttl 500ms
at 4s c2 put x 1
end 6s
expect violated stale values expire
