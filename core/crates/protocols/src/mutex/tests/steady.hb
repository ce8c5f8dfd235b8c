# Three processes keep asking for the critical section.
protocol mutex
client c1 every 50ms enter
client c2 every 50ms enter
client c3 every 50ms enter
end 250s
