package replica

import (
	"context"
	"fmt"
	"log/slog"
	"strings"
)

// raftLog forwards the log messages of the raft library. Its Info messages about votes and elections become debug messages.
type raftLog struct {
	log   *slog.Logger
	shard uint16
}

func (l raftLog) say(level slog.Level, format string, v []any) {
	if l.log.Enabled(context.Background(), level) {
		l.log.Log(context.Background(), level, "raft", "shard", l.shard, "what", fmt.Sprintf(format, v...))
	}
}

func (l raftLog) line(level slog.Level, v []any) {
	if l.log.Enabled(context.Background(), level) {
		l.log.Log(context.Background(), level, "raft", "shard", l.shard, "what", fmt.Sprint(v...))
	}
}

func (l raftLog) Debug(v ...any)              { l.line(slog.LevelDebug, v) }
func (l raftLog) Debugf(f string, v ...any)   { l.say(slog.LevelDebug, f, v) }
func (l raftLog) Info(v ...any)               { l.line(slog.LevelDebug, v) }
func (l raftLog) Infof(f string, v ...any)    { l.say(slog.LevelDebug, f, v) }
func (l raftLog) Warning(v ...any)            { l.line(slog.LevelInfo, v) }
func (l raftLog) Warningf(f string, v ...any) { l.say(slog.LevelInfo, f, v) }
func (l raftLog) Error(v ...any)              { l.line(slog.LevelWarn, v) }
func (l raftLog) Errorf(f string, v ...any)   { l.say(slog.LevelWarn, f, v) }
func (l raftLog) Fatal(v ...any)              { l.Panic(v...) }
func (l raftLog) Fatalf(f string, v ...any)   { l.Panicf(f, v...) }

// Panic ends the process, because raft must not continue after a state that it considers impossible.
func (l raftLog) Panic(v ...any) {
	panic(fmt.Sprintf("replica: shard %d: %s", l.shard, fmt.Sprint(v...)))
}

// Panicf is like Panic with a format.
func (l raftLog) Panicf(f string, v ...any) {
	if strings.HasPrefix(f, "tocommit(") { // raft has no error value for this
		panic(lostEntries{})
	}
	panic(fmt.Sprintf("replica: shard %d: %s", l.shard, fmt.Sprintf(f, v...)))
}
