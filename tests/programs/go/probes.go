// Programs that examine the host. Each one panics if it finds a fault, and otherwise logs "done".

package main

import (
	"errors"
	"fmt"
	"io"
	"math/rand"
	"os"
	"runtime"
	"time"
)

func probe(examine func()) func() {
	return func() {
		examine()
		println("done")
		time.Sleep(time.Hour)
	}
}

func expect[T comparable](actual, expected T) {
	if actual != expected {
		panic(fmt.Sprint(actual, " is not ", expected))
	}
}

func files() {
	_, err := os.Stat("data")
	expect(errors.Is(err, os.ErrNotExist), true)
	check(os.MkdirAll("data/n0", 0o755))
	file := must(os.CreateTemp("", "state"))
	must(file.WriteString("hello world"))
	must(file.WriteAt([]byte("W"), 6))
	check(file.Truncate(8))
	expect(must(file.Seek(-2, io.SeekEnd)), 6)
	expect(string(must(io.ReadAll(file))), "Wo")
	check(errors.Join(file.Sync(), file.Close(), os.Rename(file.Name(), "data/state")))

	file = must(os.OpenFile("./data/state", os.O_WRONLY|os.O_APPEND|os.O_SYNC, 0))
	must(file.WriteString("w"))
	expect(must(file.Stat()).Size(), 9)
	expect(string(must(os.ReadFile("/data/state"))), "hello Wow")

	for index := 0; index < 500; index++ {
		check(os.WriteFile(fmt.Sprint("data/n0/segment-", index), nil, 0o644))
	}
	expect(len(must(os.ReadDir("data/n0"))), 500)
	check(os.RemoveAll("data"))
	expect(fmt.Sprint(must(os.ReadDir("."))), "[d tmp/]")
}

// order logs one line for each thing that Go's runtime randomises.
func order() {
	keys, ready := map[int]bool{}, make(chan bool)
	close(ready)
	for key := 0; key < 30; key++ {
		keys[key] = true
		select {
		case <-ready:
			print("a")
		case <-ready:
			print("b")
		}
	}
	println()
	for key := range keys {
		print(key, " ")
	}
	println()
	println(rand.Int())
	println(rand.New(rand.NewSource(time.Now().UnixNano())).Int())
}

func waits() {
	const span = 20 * time.Millisecond
	// A goroutine that waits for input must not stop the others.
	go io.ReadAll(os.Stdin)
	sleep := func(length time.Duration) func() { return func() { time.Sleep(length) } }
	for _, wait := range []func(){sleep(span), sleep(0), sleep(1), runtime.Gosched} {
		runtime.GC()
		start := time.Now()
		for time.Since(start) < span {
			wait()
		}
		expect(time.Since(start) < span+3*time.Millisecond, true)
	}
}
