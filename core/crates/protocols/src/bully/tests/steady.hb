# The leader sends heartbeats to nine followers.
protocol bully
nodes 10
end 75s
