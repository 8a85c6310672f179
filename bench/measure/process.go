package measure

import (
	"bytes"
	"context"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"parley/node/ops/probe"
)

// Usage is the CPU time and memory of a process. It is known on Linux only, and missing from the report elsewhere.
type Usage struct {
	CPU time.Duration // user and system
	RSS int64         // bytes

	parent int
	reaped time.Duration // CPU time of the children that have ended
}

// ticksPerSecond is USER_HZ, 100 on every Linux that Go runs on.
const ticksPerSecond = 100

// ReadUsage returns the usage of a process.
func ReadUsage(pid int) (Usage, error) {
	stat, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	if err != nil {
		return Usage{}, err
	}
	// The command name may contain spaces and brackets, so fields are counted from its last bracket.
	fields := strings.Fields(string(stat[bytes.LastIndexByte(stat, ')')+1:]))
	if len(fields) < 22 {
		return Usage{}, fmt.Errorf("/proc/%d/stat: %d fields", pid, len(fields))
	}
	var n [22]int64
	for _, i := range []int{1, 13, 14, 21} {
		if n[i], err = strconv.ParseInt(fields[i], 10, 64); err != nil {
			return Usage{}, fmt.Errorf("/proc/%d/stat: %w", pid, err)
		}
	}
	cpu, err := processCPU(pid)
	if err != nil {
		return Usage{}, err
	}
	return Usage{
		CPU: cpu,
		RSS: n[21] * int64(os.Getpagesize()),

		parent: int(n[1]),
		reaped: time.Duration(n[13]+n[14]) * time.Second / ticksPerSecond,
	}, nil
}

// PeakRSS returns the most resident memory that a process has had, in bytes; 0 where it is not known.
func PeakRSS(pid int) int64 { return Kilobytes(fmt.Sprintf("/proc/%d/status", pid), "VmHWM") << 10 }

// Kilobytes returns a figure of a file with lines such as "VmHWM: 1024 kB"; 0 if it is missing.
func Kilobytes(file, name string) (n int64) {
	data, _ := os.ReadFile(file)
	_, rest, _ := strings.Cut(string(data), name+":")
	_, _ = fmt.Sscan(rest, &n)
	return n
}

// FamilyCPU returns the CPU time of some processes and their children, such as PostgreSQL has one for each connection.
func FamilyCPU(pids []int) (sum time.Duration) {
	all, _ := os.ReadDir("/proc")
	for _, entry := range all {
		if pid, err := strconv.Atoi(entry.Name()); err == nil {
			if u, err := ReadUsage(pid); err == nil && (slices.Contains(pids, pid) || slices.Contains(pids, u.parent)) {
				sum += u.CPU + u.reaped
			}
		}
	}
	return sum
}

// OwnCPU returns the CPU time that this process has used; 0 where it is not known.
func OwnCPU() time.Duration {
	u, _ := ReadUsage(os.Getpid())
	return u.CPU
}

// MachineCPU returns the CPU time of all programs, with what the host of a virtual machine has withheld; 0 where it is not known.
func MachineCPU() time.Duration {
	data, _ := os.ReadFile("/proc/stat")
	var user, nice, system, idle, iowait, irq, softirq, steal time.Duration
	_, _ = fmt.Sscanf(string(data), "cpu %d %d %d %d %d %d %d %d", &user, &nice, &system, &idle, &iowait, &irq, &softirq, &steal)
	return (user + nice + system + irq + softirq + steal) * (time.Second / ticksPerSecond)
}

// LoadAverage returns that of the last minute; 0 where it is not known.
func LoadAverage() float64 {
	data, err := os.ReadFile("/proc/loadavg")
	if err != nil {
		return 0
	}
	first, _, _ := strings.Cut(string(data), " ")
	load, _ := strconv.ParseFloat(first, 64)
	return load
}

// spareHandles is the least that a process needs beside its connections.
const spareHandles = 500

// MaxConnections returns how many connections a node accepts with the limit of this process, but at most a million.
func MaxConnections() int {
	const most = 1_000_000
	limit, err := probe.OpenFiles()
	if err != nil || limit >= most+probe.NodeFiles {
		return most
	}
	return int(limit) - max(spareHandles, probe.KeptFiles(int(limit)))
}

// EnoughHandles returns an error if a process may not open so many connections.
func EnoughHandles(connections int) error {
	limit, err := probe.OpenFiles()
	need := uint64(connections + max(spareHandles, min(connections, probe.NodeFiles)))
	if err == nil && limit < need {
		return fmt.Errorf("this run needs %d open files in one process, and the limit is %d. Raise it (ulimit -n %d), or use fewer connections", need, limit, need)
	}
	return nil
}

// Usages has the usage of each node.
type Usages []Usage

// ReadUsages returns the usage of some processes. That of an unknown process is zero.
func ReadUsages(pids []int) Usages {
	all := make(Usages, len(pids))
	for i, pid := range pids {
		all[i], _ = ReadUsage(pid)
	}
	return all
}

// Sum returns the usage of all together.
func (all Usages) Sum() (sum Usage) {
	for _, u := range all {
		sum.CPU, sum.RSS = sum.CPU+u.CPU, sum.RSS+u.RSS
	}
	return sum
}

// Microseconds returns a duration with its fractions.
func Microseconds(d time.Duration) float64 { return float64(d) / float64(time.Microsecond) }

// IdleCPU waits, and returns the percentage of a core that each of some processes uses meanwhile, on average.
func IdleCPU(ctx context.Context, pids []int, d time.Duration, stage string, progress Progress) float64 {
	return 100 * Ratio(CPUOf(pids, func() { Rest(ctx, d, stage, progress) }).Seconds(), d.Seconds()*float64(len(pids)))
}

// CPUOf returns the CPU time that some processes use while f runs.
func CPUOf(pids []int, f func()) time.Duration {
	before := ReadUsages(pids).Sum().CPU
	f()
	return ReadUsages(pids).Sum().CPU - before
}

// NodeName returns the name of the node with that index.
func NodeName(index int) string { return fmt.Sprint("node", index+1) }

// FolderBytes returns the size of all files in some folders. It skips those that are removed meanwhile.
func FolderBytes(folders ...string) (sum float64) {
	for _, folder := range folders {
		_ = filepath.Walk(folder, func(_ string, info fs.FileInfo, err error) error {
			if err == nil && info.Mode().IsRegular() {
				sum += float64(info.Size())
			}
			return nil
		})
	}
	return sum
}
