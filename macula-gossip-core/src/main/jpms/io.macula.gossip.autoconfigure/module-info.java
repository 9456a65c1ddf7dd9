// Only for compiling io.macula.gossip; the jar is an automatic module
module io.macula.gossip.autoconfigure {
}
