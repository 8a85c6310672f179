package measure

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"runtime"
	"strconv"
	"syscall"
	"time"
)

// Child is a server in its own process, so that its CPU time and memory can be measured.
type Child struct {
	name    string
	process *exec.Cmd
	exited  chan struct{}
}

// StartChild starts a process, which on Linux ends with this one. name is what errors call it.
func StartChild(name string, process *exec.Cmd) (*Child, error) {
	endWithThread(process)
	c, started := &Child{name: name, process: process, exited: make(chan struct{})}, make(chan error)
	go func() {
		defer close(c.exited)
		runtime.LockOSThread() // or another goroutine could end the thread, and the process with it
		defer runtime.UnlockOSThread()
		err := process.Start()
		if started <- err; err == nil {
			_ = process.Wait() // ProcessState has the result
		}
	}()
	if err := <-started; err != nil {
		return nil, fmt.Errorf("start %s: %w", name, err)
	}
	return c, nil
}

// UntilHangUp returns a context that also ends when the terminal is closed, so that servers are stopped and their folders removed. Under nohup it
// does not. For the same reason, a closed pipe does not end the process.
func UntilHangUp(parent context.Context) context.Context {
	signal.Notify(make(chan os.Signal, 1), syscall.SIGPIPE) // servers would inherit signal.Ignore
	if signal.Ignored(syscall.SIGHUP) {
		return parent
	}
	ctx, stop := signal.NotifyContext(parent, syscall.SIGHUP)
	context.AfterFunc(parent, stop) // not after the first SIGHUP: both the shell and the system send one
	return ctx
}

// ServeCommand returns the arguments and variables with which parley serves on free ports, with room for so many connections.
func ServeCommand(connections int) (args, env []string) {
	return []string{"serve", "--json", "--port", "0", "--ops-port", "0", "--log-level", "error"},
		[]string{"PARLEY_PEERS_GOSSIP_PORT=0", "PARLEY_PEERS_LINK_PORT=0", "PARLEY_OUTGOING_ALLOW=127.0.0.1", "PARLEY_LIMITS_CONNECTIONS=" + strconv.Itoa(2*connections+100)}
}

// PID returns the id of the process.
func (c *Child) PID() int { return c.process.Process.Pid }

// Exited returns a channel that is closed when the process has ended.
func (c *Child) Exited() <-chan struct{} { return c.exited }

// CPU returns the CPU time that the process has used; 0 where it is not known.
func (c *Child) CPU() time.Duration {
	u, _ := ReadUsage(c.PID())
	return u.CPU
}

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
		if c.process.ProcessState.Success() {
			return fmt.Errorf("%s has stopped during the run because it was told to, so there are no figures", c.name)
		}
		return fmt.Errorf("%s has stopped during the run (%v), so there are no figures. If it has left no message, the system may have ended it for lack of memory",
			c.name, c.process.ProcessState)
	case <-time.After(100 * time.Millisecond): // its connections end a moment before the process does
		return err
	}
}

// Kill ends the process at once.
func (c *Child) Kill() { _ = c.process.Process.Kill() }

// Stop interrupts the process and waits for its end. After 10 s it is killed.
func (c *Child) Stop() {
	if c.process.Process.Signal(os.Interrupt) != nil {
		c.Kill()
	}
	defer time.AfterFunc(10*time.Second, c.Kill).Stop()
	<-c.exited
}
