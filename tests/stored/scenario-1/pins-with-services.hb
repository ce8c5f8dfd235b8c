# digest: cd8ed8d5d4306404 (world 3, kafka 4)
scenario "Stored pins of services"
protocol kafka
set consumers 2
when crash of k1: pause k2 for 100ms
at 100ms crash k1
at 300ms kill k*
at 400ms cut k1--n1
end 1s
at 500ms say "One action selects every consumer." # run: this 8261782617
