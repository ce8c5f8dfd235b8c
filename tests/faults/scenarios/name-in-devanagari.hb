# Ordinary Hindi words contain the virama, which is a combining mark.
protocol system
part ग्राहक users
part app service
request ग्राहक view -> app
end 1s
expect availability >= 99%
