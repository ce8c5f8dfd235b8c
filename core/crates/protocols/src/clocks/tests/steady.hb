# Processes chatter, and keep their hybrid clocks on disk.
protocol clocks
set clock hlc
set storage on
set chatter 20ms
end 75s
