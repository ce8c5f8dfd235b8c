# Seven miners extend the chain while two clients are paid.
protocol nakamoto
nodes 7
set confirmations 6
client c1 every 500ms deposit
client c2 every 500ms deposit
end 360s
