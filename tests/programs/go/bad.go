// Programs that the sandbox has to stop.

package main

import (
	"io"
	"os"
	"os/signal"
	"sync/atomic"
)

// spinOnFlag would end if goroutines were preempted.
func spinOnFlag() {
	var isSet atomic.Bool
	go isSet.Store(true)
	for !isSet.Load() {
	}
}

// awaitSignal makes the runtime spin, so that it never polls standard input again.
func awaitSignal() {
	signal.Notify(make(chan os.Signal, 1), os.Interrupt)
	must(io.ReadAll(os.Stdin))
}

var hoarded [][]byte

func hoard() {
	for {
		hoarded = append(hoarded, make([]byte, 16<<20))
	}
}

func recurse(depth int) int {
	return recurse(depth+1) + 1
}

func writeNilMap() {
	var votes map[string]bool
	votes["n1"] = true
}
