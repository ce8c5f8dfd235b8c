# Three clients post in causal order over a network that loses messages.
protocol broadcast
loss 2%
set order causal
client c1 every 50ms post
client c2 every 60ms post
client c3 every 70ms post
end 40s
