# After an unclean election, n2 truncates a record that was below its high-water mark.
protocol kafka
latency 10ms
set unclean on
client c1
at 200ms crash n3
at 700ms c1 put x 1
at 1500ms pause n2
at 1550ms restart n3
at 2500ms resume n2
end 3500ms

expect violated the high-water mark never decreases
expect violated acknowledged writes are not lost
