# Two producers keep three consumers busy.
protocol queue
set work 10ms..30ms
set rate 15
client c1
client c2
end 120s
