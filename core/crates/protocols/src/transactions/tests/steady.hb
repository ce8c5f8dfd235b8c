# Three clients keep transferring and auditing under serializable snapshot isolation, behind an open transaction.
protocol transactions
nodes 3
latency 2ms
disk 500us
set control serializable-snapshot
set accounts 3
set time-limit 3600s
client c1 every 100ms transfer x y or audit
client c2 every 100ms transfer y z or read x
client c3 every 100ms transfer z x or scan
client c4
at 0s c4 begin
at 10ms c4 read x
end 25s
