# The write is on no disk, so neither check of it holds.
protocol shards
set replicas 2
client c1
at 1s c1 put x 1
at 2s wipe all
end 3s
expect violated no key goes missing
expect violated in-sync replicas have every write
