# chapter: Physical clocks
# position: 310
# summary: Slewing corrects a clock gradually, so that it never goes backwards.
# keywords: NTP, slew, clock slewing, clock discipline, adjtime, monotonic time
# button: "Step the clock instead" set correction step
# button: "Ask n2 for the time" c1 time
# digest: 97e0695045ae21bd (world 3, ntp 2)

scenario "Slewing a clock"
protocol ntp
nodes 2
seed 1
latency 20ms
set correction slew
set poll 100ms
set slew-rate 500000
client c1 at n2

at 0s step n2 by 300ms
at 110ms c1 time
at 180ms c1 time
at 820ms c1 time
end 900ms

when step of n2 say "n2's clock is 300 ms fast." "A client will ask n2 for the time while NTP corrects it." # run: this b2b8159279
when slew of n2 say "n2 slews its clock: it runs at half speed for 600 ms." "This rate is exaggerated. Kernels slew at up to 500 parts per million, which would take ten minutes." # point: correction # run: this b2b810b4a0
when answer of c1 again say "n2 tells c1 that the time is {value}." "Compare each reading with the one before it." # run: this b2b810b4a0
at 225ms say "c1's second reading is later than its first." "The clock has advanced by only 40 ms in 70 ms, but it has not gone backwards." # point: previous latest # run: this b2b8115de0
at 870ms say "n2's clock is now right." "Slewing keeps timestamps in order. The price is that the clock stays wrong for longer." # run: this b2b81b2b81

expect n2 offset -300ms at 150ms
expect n2 correction slew -300ms at 150ms
expect n2 offset -250ms at 250ms
expect answered 2 at 225ms
expect n2 offset 0s at 870ms
expect answered 3
