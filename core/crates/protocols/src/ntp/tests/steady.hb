# Two drifting hosts poll three sources, while a client times tasks.
protocol ntp
nodes 5
set sources 3
set poll 200ms
client c1 at n4 every 500ms task
at 0s drift n4 50ppm
at 0s drift n5 -50ppm
end 250s
