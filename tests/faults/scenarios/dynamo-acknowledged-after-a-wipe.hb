# Both replicas of the write are wiped while its acknowledgement is on its way to the client.
protocol dynamo
latency 10ms
disk 1ms
client c1 at n2
at 0s partition n1 | n2 n3
at 1s c1 put x 1
at 1035ms wipe n2 n3
end 2s
expect answered 1
expect violated acknowledged writes are on w disks
expect violated acknowledged writes are not lost
