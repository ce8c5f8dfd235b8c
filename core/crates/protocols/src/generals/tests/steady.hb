# The generals exchange a hundred acknowledgements and decide at dawn.
protocol two-generals
nodes 2
set acknowledgements 100
set dawn 10s
end 11s
