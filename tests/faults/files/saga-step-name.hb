# At 190 ms, Payments has just charged the card.
protocol saga
seed 2
latency 30ms
client c1
at 40ms c1 order 25
end 1s
