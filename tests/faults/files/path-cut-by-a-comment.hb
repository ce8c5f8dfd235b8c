protocol cdn
client c1
at 1s c1 get /page#top
