package backup

import (
	"context"
	"time"

	"parley/cluster/journal"
)

// ShippedLog is the content of a stored log.
type ShippedLog struct {
	Name     LogName
	Segments int
	Times    [][2]time.Time // ranges that can be restored
	Runs     []journal.Run
	Files    map[journal.FileRef][]byte // nil: the log says that the attachment is missing
}

// ReadShipped reads all logs of a destination.
func ReadShipped(ctx context.Context, d Destination, keys Identities) (all []ShippedLog, err error) {
	logs, err := storedLogs(ctx, d)
	for _, name := range logs {
		l := ShippedLog{Name: name, Files: map[journal.FileRef][]byte{}}
		segments, err := segmentsIn(ctx, d, name, "00000000")
		for n := 0; err == nil && n < len(segments); n++ {
			err = l.add(ctx, d, keys, segments[n].segmentName)
		}
		if err != nil {
			return nil, err
		}
		all = append(all, l)
	}
	return all, err
}

func (l *ShippedLog) add(ctx context.Context, d Destination, keys Identities, name segmentName) error {
	data, err := d.Get(ctx, name.key(l.Name))
	if err != nil {
		return err
	}
	s, err := decodeSegment(data, keys)
	if err != nil {
		return err
	}
	if n := len(l.Times); n > 0 && !name.since.After(l.Times[n-1][1]) {
		l.Times[n-1][1] = name.at
	} else {
		l.Times = append(l.Times, [2]time.Time{name.since, name.at})
	}
	l.Segments++
	for _, c := range s.cuts {
		l.Runs = append(l.Runs, c.runs...)
	}
	for _, f := range s.files {
		if l.Files[f.ref] = nil; f.name == (chunkID{}) {
			continue
		}
		if data, err = d.Get(ctx, l.Name.fileKey(name.seq, f.name)); err == nil {
			l.Files[f.ref], err = keys.decrypt(data)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// WantBackup does what a gap does in which the centre has worked.
func (s *Shipper) WantBackup() { s.wantBackup(*s.Anchor()) }
