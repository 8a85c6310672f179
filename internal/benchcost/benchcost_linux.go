// Package benchcost measures costs that other work on the machine changes little. It is for benchmarks on Linux.
package benchcost

import (
	"fmt"
	"math/rand/v2"
	"os"
	"strings"
	"syscall"
	"testing"
	"time"
)

// used returns the CPU time of the process, and the bytes that it has written.
func used(b *testing.B) (cpu time.Duration, written int64) {
	var u syscall.Rusage
	_ = syscall.Getrusage(syscall.RUSAGE_SELF, &u) // cannot fail with these arguments
	text, err := os.ReadFile("/proc/self/io")
	if err == nil {
		_, err = fmt.Sscanf(string(text), "rchar: %d\nwchar: %d", new(int64), &written)
	}
	if err != nil {
		b.Fatal(err)
	}
	return time.Duration(u.Utime.Nano() + u.Stime.Nano()), written
}

// Run calls prepare and then measured in each round of the benchmark, and reports the mean and the highest cost of measured.
func Run(b *testing.B, prepare, measured func()) {
	var cpu time.Duration
	var written, most int64
	for b.Loop() {
		prepare()
		cpuBefore, before := used(b)
		measured()
		cpuAfter, after := used(b)
		cpu, written, most = cpu+cpuAfter-cpuBefore, written+after-before, max(most, after-before)
	}
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(float64(cpu.Milliseconds())/float64(b.N), "cpu-ms/op")
	b.ReportMetric(float64(written)/1e6/float64(b.N), "MB-written/op")
	b.ReportMetric(float64(most)/1e6, "MB-written-max")
}

// Text returns words of which few are frequent and many are rare, as in messages.
func Text(dice *rand.Rand, words int) string {
	var text strings.Builder
	for range words {
		for n := uint32(1+dice.IntN(1<<(1+dice.IntN(16)))) * 2654435761 >> 8; n > 0; n /= 26 {
			text.WriteByte('a' + byte(n%26))
		}
		text.WriteByte(' ')
	}
	return text.String()
}
