# A write needs as many disks as its coordinator's W, whatever the other nodes have set.
protocol dynamo
latency 5ms
set n1 w 1
client c1 at n1
at 0ms partition n1 | n2 n3
at 100ms c1 put x 1
end 500ms

expect answered 1
expect acknowledged writes are on w disks
