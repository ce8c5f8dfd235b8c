# An unclean election loses the group's first generation, so it is formed again with another owner.
protocol kafka
latency 10ms
set consumers 2
set unclean on
at 0ms tell k2 leave
at 0ms crash n2
at 700ms crash n3 k1
at 750ms restart n2
at 1100ms tell k2 join
end 1500ms

expect violated one owner per partition and generation
expect violated acknowledged writes are not lost
expect violated replicas agree on committed records
