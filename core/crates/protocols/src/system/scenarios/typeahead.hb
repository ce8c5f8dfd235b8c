# chapter: System design
# position: 5594
# summary: Each keystroke waits for ten lookups, so a delay that is rare for one lookup is common for the user.
# keywords: system design, typeahead, autocomplete, search suggestions, fan-out, tail latency, scatter-gather
# digest: d2539a1fde65340d (world 3, system 1)

scenario "Typeahead: the slowest shard decides"
protocol system

# It leaves out ranking, spelling, personal suggestions and how the index is built.
part typists users
part suggest service
part index database

request typists keystroke -> suggest
on suggest keystroke: get index times 10

set typists rate 100
set typists keys 300
set suggest time 1ms
set index shards 10
set index time 5ms
set index p99 100ms

end 10s

# button: "Hedge slow lookups" set suggest->index hedge-after 25ms

at 1s say "Each keystroke waits for ten lookups in a sharded index." "A typical lookup takes 5 ms, and one in a hundred takes over 100 ms." # point: suggest->index # run: this c090dc090d
at 6s say "About one keystroke in ten takes over 100 ms." "The shards are nearly idle, so adding more would not help." # point: index # run: this c090dc090d

goal "Answer 99% of the keystrokes within 100 ms." p99 < 100ms
expect suggest->index p50 < 10ms
expect index utilisation < 25%
