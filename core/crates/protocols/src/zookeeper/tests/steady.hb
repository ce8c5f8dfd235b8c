# Two clients contend for a lock while a third calls the workers.
protocol registry
set work 20ms
client c1 every 50ms acquire x
client c2 every 50ms acquire x
client c3 every 50ms call
end 60s
