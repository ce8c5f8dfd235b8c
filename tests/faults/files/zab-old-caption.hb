# At 10 s the logs hold values around 50.
scenario "Zab with a steady client"
protocol zab
nodes 3
client c1 every 100ms put x
end 12s
