# The disks keep their earlier records but lose the only write, and no server restarts.
protocol replicas
client c1
at 100ms disk all lies
at 200ms c1 put x 1
at 1s crash all
end 2s

expect violated acknowledged writes are not lost
