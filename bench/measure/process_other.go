//go:build !linux

package measure

import (
	"errors"
	"time"
)

// processCPU fails, because the CPU time of another process is read on Linux only.
func processCPU(int) (time.Duration, error) { return 0, errors.ErrUnsupported }
