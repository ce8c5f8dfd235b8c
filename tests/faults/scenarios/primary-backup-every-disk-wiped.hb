# The write is on no disk, so neither check of it holds.
protocol primary-backup
client c1
at 1s c1 put x 1
at 2s wipe all
end 3s
expect violated acknowledged writes are not lost
expect violated acknowledged writes are on disk
