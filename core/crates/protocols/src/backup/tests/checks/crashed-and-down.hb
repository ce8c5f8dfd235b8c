# Every server crashes and stays down, but the disks still have the acknowledged write.
protocol primary-backup
client c1
at 1s c1 put x 1
at 3s crash all
end 4s

expect acknowledged writes are not lost
