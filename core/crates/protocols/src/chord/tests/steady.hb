# A ring of ten nodes stabilises while a client looks up, stores and reads keys.
protocol chord
nodes 10
client c1 every 100ms lookup 54 or put x or get x
end 150s
