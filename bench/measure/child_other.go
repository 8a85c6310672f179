//go:build !linux

package measure

import "os/exec"

// endWithThread does nothing, because only Linux ends a process with its parent.
func endWithThread(*exec.Cmd) {}
