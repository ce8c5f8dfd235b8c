# The block ends with one replica on one rack.
protocol hdfs
client c1
at 0s c1 write f 1000
at 5s wipe n2 n3
end 700s
expect m1 under-replicated 1
