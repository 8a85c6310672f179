package measure

import (
	"time"

	"golang.org/x/sys/unix"
)

// processCPU returns the CPU time of all threads of a process. Unlike /proc/PID/stat, its clock does not count in steps of 10 ms.
func processCPU(pid int) (time.Duration, error) {
	const scheduled = 2 // CPUCLOCK_SCHED; the id of the clock is that of clock_getcpuclockid(3)
	var t unix.Timespec
	err := unix.ClockGettime(^int32(pid)<<3|scheduled, &t)
	return time.Duration(t.Nano()), err
}
