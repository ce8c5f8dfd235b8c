# digest: 9d778eb63564a4ea (world 3, balancer 2)
scenario "Stored pins of parameters that change"
protocol balancer
client c1
set rate 20/s
at 100ms set rate 40
at 200ms set n2 service-time 50ms
end 1s
at 300ms say "The rate and one server's speed have changed." # run: this 525c0525c0
