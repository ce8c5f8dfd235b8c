# chapter: Physical clocks
# position: 340
# summary: A host that polls three time sources can tell which one is wrong.
# keywords: NTP, Marzullo's algorithm, intersection algorithm, falseticker, majority, time server
# button: "Trust a single source" bug trust-one
# button: "Set n2's clock 5 s ahead" step n2 by 5s
# digest: 743e255505dac106 (world 3, ntp 2)

scenario "NTP: outvoting a wrong time source"
protocol ntp
nodes 4
seed 1
latency 20ms
latency n3->n4 5ms
latency n4->n3 5ms
set sources 3
set poll 100ms

at 0s step n3 by 5s
at 0s step n4 by -200ms
end 200ms

when step of n3 say "n4 is 200 ms slow, and one of its three sources is wrong." "n3 is the nearest source, but its clock is 5 s fast. NTP calls such a source a falseticker." # run: this c9495c9495
when undecided of n4 say "n3 replies first, but n4 waits for a majority." "Each reply gives an interval that contains the true time, provided that the source is right." # point: offset-n3 # run: this c9495c9495
when agree of n4 say "n1 and n2 agree, so n4 follows them and ignores n3." "Marzullo's algorithm finds where most intervals overlap. With only two sources, n4 could not tell which one was wrong." # point: offset-n1 offset-n2 # run: this c9495c9495

expect n4 offset +5200ms at 120ms
expect n4 correction step +200ms
