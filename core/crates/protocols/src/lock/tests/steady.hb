# Two clients take turns to edit a file under a lock.
protocol lock
client c1 every 50ms edit x
client c2 every 50ms edit x or read x
end 70s
