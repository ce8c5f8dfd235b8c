# digest: e6cd29e095109b44 (world 3, commit 1)
scenario "Stored pins of a protocol's variant"
protocol 3pc
at 100ms crash n2
end 1s
at 200ms say "The protocol is named by an alias that sets a parameter." # run: this 097ad097ad
