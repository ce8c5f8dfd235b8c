# Two clients send one string after another.
protocol echo
client c1 every 20ms echo
client c2 every 20ms echo
end 40s
