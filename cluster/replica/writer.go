package replica

import (
	"time"

	pb "go.etcd.io/raft/v3/raftpb"

	"parley/cluster/journal"
)

// logJob contains changes to the log of one group, and the messages that may be sent after they are written.
type logJob struct {
	g         *group
	write     journal.LogWrite
	responses []*pb.Message
	vote      bool // contains only a term or vote; used by a deliberate fault
	at        time.Time
}

// writer writes the logs of all groups. It does not wait to collect jobs: the next round collects them while a sync is in
// progress.
type writer struct {
	h *Host
	jobList[logJob]
	writes []journal.LogWrite // reused between rounds
	times  writeTimes
}

// run writes the jobs that wait.
func (w *writer) run() {
	jobs := w.take()
	w.step(jobs)
	w.recycle(jobs)
}

// step writes one round as one synced commit for all groups. Then the messages that depend on it are sent.
func (w *writer) step(jobs []logJob) {
	if !w.h.opts.Faults.SyncEach {
		w.round(jobs)
		return
	}
	for i := range jobs {
		w.round(jobs[i : i+1])
	}
}

func (w *writer) round(jobs []logJob) {
	if len(jobs) == 0 || w.h.failed() {
		return
	}
	sync := false
	w.writes = w.writes[:0]
	for i := range jobs {
		w.writes = append(w.writes, jobs[i].write)
		sync = sync || w.needsSync(&jobs[i])
	}
	w.cuts(jobs)
	began := w.h.opts.Now()
	w.times.begin(began)
	if err := w.h.Store.Write(w.writes, sync); err != nil {
		w.h.fatal(err)
		return
	}
	w.times.end(w.h.opts.Now())
	if w.h.failed() {
		return
	}
	if sync {
		w.h.metrics.wrote(began, jobs)
	}
	for i := range jobs {
		g := jobs[i].g
		w.h.worker(g.shard).mailbox.putResult(event{kind: written, shard: g.shard, group: g, msgs: jobs[i].responses})
	}
}

func (w *writer) needsSync(j *logJob) bool {
	return !j.vote || !w.h.opts.Faults.VoteNotSynced
}

// cuts truncates logs that are too long, but only those that are written in this round anyway.
func (w *writer) cuts(jobs []logJob) {
	for i := range jobs {
		g := jobs[i].g
		if cut := w.h.cutDue(g); cut > 0 {
			w.writes[i].Cut = max(w.writes[i].Cut, cut)
		}
	}
}
