# The gateways have different limits, and together they pass more than the highest one allows.
protocol limiter with bug each-gateway-in-full
set rate 100
set n1 limit 12
client c1
end 3s
expect violated no client exceeds its limit
