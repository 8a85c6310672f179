package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"slices"

	"parley/cluster/backup"
	"parley/engine/msg/era"
	"parley/node/admin"
)

// newestBackups returns the names of the last finished backups that the cluster has recorded for the destination,
// newest first. It returns none while the register does not answer.
func (s *backupSchedule) newestBackups(ctx context.Context, most int) (names []string) {
	head, _ := s.node.registerHead(ctx)
	all := slices.Clone(head.GetBackups())
	slices.SortStableFunc(all, func(a, b *era.Backup) int { return cmp.Compare(a.At, b.At) })
	for _, b := range slices.Backward(all) {
		r := admin.BackupRecord{Name: b.Name, Path: b.Path}
		if len(names) < most && !b.Log && r.Finished() && r.In(s.opts.To) {
			names = append(names, b.Name)
		}
	}
	return names
}

// checkPresent returns an error if one of the two newest backups is not in the destination. The newest one alone would
// prove nothing, because it may have gone to the empty mount point of a share. Older ones may have been removed by the
// rules of a bucket.
func (s *backupSchedule) checkPresent(ctx context.Context) error {
	if s.opts.Automatic && !s.node.backsUpLocally() { // the local backups are on the node that was alone
		return nil
	}
	for _, name := range s.newestBackups(ctx, 2) {
		// A restored centre knows backups of its predecessor, which may have removed them since.
		if !backup.IsNameOf(name, s.node.replicas.ClusterID().String()) {
			continue
		}
		_, err := backup.ReadIn(ctx, s.opts.To, name)
		if errors.Is(err, backup.ErrForeign) {
			return fmt.Errorf("%s is missing. Check that its destination is mounted, and that nothing else removes "+
				"files there. If you have destroyed the backup, report that with parley backup forget",
				backup.Location(s.opts.To, name))
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// countMissing shows in the status that the newest backup in the destination lacks attachments. It reads the
// number from the destination, because another node or an earlier process may have made that backup.
func (s *backupSchedule) countMissing(ctx context.Context) error {
	const lacks = "the newest backup lacks attachments that no node has"
	newest := s.newestBackups(ctx, 1)
	if len(newest) == 0 || newest[0] == s.counted {
		return nil
	}
	missing, err := backup.CountMissing(ctx, s.opts.To, newest[0])
	if errors.Is(err, fs.ErrNotExist) { // checkPresent reports that
		return nil
	}
	if err != nil {
		return err
	}
	s.counted = newest[0]
	if missing == 0 {
		s.failures.Delete(lacks)
		return nil
	}
	advice := fmt.Errorf("%d. Copy older backups before they are removed. parley backup verify names the files", missing)
	s.node.log.Warn(lacks, "err", advice)
	s.failures.Store(lacks, advice)
	return nil
}
