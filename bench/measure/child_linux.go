package measure

import (
	"os/exec"
	"syscall"
)

// endWithThread has the system kill a process when the thread that starts it ends, as it does when the benchmark is killed.
func endWithThread(process *exec.Cmd) {
	var attributes syscall.SysProcAttr
	if process.SysProcAttr != nil {
		attributes = *process.SysProcAttr // a copy, because other commands may share it
	}
	attributes.Pdeathsig = syscall.SIGKILL
	process.SysProcAttr = &attributes
}
