package main

import (
	"io"
	"os/signal"
	"syscall"

	"parley/node"
	"parley/node/config"
	"parley/node/ops"
)

// serverOptions is nodeOptions for a node that must serve whatever happens to the reader of its log.
func serverOptions(conf config.Config, stderr io.Writer) (node.Options, error) {
	signal.Ignore(syscall.SIGPIPE) // otherwise a write to a closed standard error ends the process
	queue := ops.NewLogQueue(stderr)
	o, err := nodeOptions(conf, queue)
	if err != nil {
		return o, err
	}
	queue.ReportTo(o.Logger)
	o.LogQueue = queue
	afterFlush := func(exit func()) func() {
		return func() {
			queue.Flush()
			exit()
		}
	}
	o.Exit, o.ExitRemoved = afterFlush(o.Exit), afterFlush(o.ExitRemoved)
	return o, nil
}

// endLog writes the rest of the log, and returns the error with which the command ends. If the log is not read, that
// error is not printed, because the process would then never end and could not be restarted.
func endLog(queue *ops.LogQueue, err error) error {
	if !queue.Flush() && err != nil {
		return errSilent
	}
	return err
}
