# chapter: Rate limiting
# position: 4580
# summary: A batch job overloads a backend, which then sheds that work first and keeps serving its users.
# keywords: load shedding, priority, criticality, graceful degradation, batch traffic, quality of service
# digest: 5edc9f97003162c6 (world 3, limiter 1)

scenario "Shedding by priority"
protocol limiter
nodes 1
latency 5ms
set limit 1000
set workers 5
set service-time 83ms
set service-times constant
set c1 rate 30
set c1 arrivals even
set c2 priority low
client c1
client c2

at 2s set c2 rate 120
at 6s set shedding priority
end 11s

# button: "Ignore priorities" remove at 6s set shedding

at 2s say "c2 starts a batch job of 120 requests per second." "The backend can serve only 60 per second in all." # run: this bb15d57658
at 5500ms say "The backend sheds the requests of both clients alike." "More than a third of the users' requests fail, for work that could have waited." # point: queue # run: this bb15d57658
at 6s say "The backend now sheds low-priority requests first." "It accepts them only while its queue is less than a quarter full." # run: this bb15dbb15d
at 10500ms say "All of c1's requests are served, and c2 gets what is left." "The backend is as busy as before, but with the work that matters most." # point: c1 # run: this bb15dbb15d

expect c1 served-per-second < 20 at 5500ms
expect c1 served-per-second >= 27 at 10500ms
expect c2 served-per-second >= 15 at 10500ms
