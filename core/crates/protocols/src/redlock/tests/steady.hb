# Two clients take turns to edit a file under a lock.
protocol redlock
set store versions
client c1 every 50ms edit x
client c2 every 50ms edit x or read x
end 200s
