package bench

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"time"
)

// Child is a server in its own process, so that its CPU time and memory can be measured.
type Child struct {
	name    string
	process *exec.Cmd
	exited  chan struct{}
}

// StartChild starts a process. name is what errors call it.
func StartChild(name string, process *exec.Cmd) (*Child, error) {
	if err := process.Start(); err != nil {
		return nil, fmt.Errorf("start %s: %w", name, err)
	}
	c := &Child{name: name, process: process, exited: make(chan struct{})}
	go func() {
		defer close(c.exited)
		_ = process.Wait() // ProcessState has the result
	}()
	return c, nil
}

// PID returns the id of the process.
func (c *Child) PID() int { return c.process.Process.Pid }

// During calls measure. If the process ends meanwhile, measure's context is cancelled, and the error says so.
func (c *Child) During(ctx context.Context, measure func(context.Context) error) error {
	running, cancel := context.WithCancel(ctx)
	defer cancel()
	go func() {
		select {
		case <-c.exited:
			cancel()
		case <-running.Done():
		}
	}()
	err := measure(running)
	if err == nil || ctx.Err() != nil {
		return err
	}
	select {
	case <-c.exited:
		return fmt.Errorf("%s has stopped during the run (%v), so there are no figures. If it has left no message, the system may have ended it for lack of memory",
			c.name, c.process.ProcessState)
	case <-time.After(100 * time.Millisecond): // its connections end a moment before the process does
		return err
	}
}

// Kill ends the process at once.
func (c *Child) Kill() { _ = c.process.Process.Kill() }

// Stop interrupts the process and waits for its end. After a minute it is killed.
func (c *Child) Stop() {
	if c.process.Process.Signal(os.Interrupt) != nil {
		c.Kill()
	}
	defer time.AfterFunc(time.Minute, c.Kill).Stop()
	<-c.exited
}
