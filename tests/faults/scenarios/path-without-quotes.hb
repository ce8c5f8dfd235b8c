# A path means the same with and without quotes, so the second request is a hit.
protocol cdn
nodes 1
client c1
at 1s c1 get /img/logo.png
at 2s c1 get "/img/logo.png"
end 3s
expect answered 2
expect o1 requests 1
