# The write is lost with the disks, although no later commit contradicts it.
protocol replicas
latency 10ms
client c1
at 200ms c1 put x 1
at 500ms wipe all
end 1s

expect violated acknowledged writes are not lost
