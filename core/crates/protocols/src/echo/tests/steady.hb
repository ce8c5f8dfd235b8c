# Two clients send one string after another, and retry when a message is lost.
protocol echo
loss 2%
client c1 every 20ms echo
client c2 every 20ms echo
end 250s
