package replica

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"sync"

	"golang.org/x/sync/errgroup"

	"parley/cluster/journal"
)

// One call of MoveFiles looks at no more than moveScan attachments, and moves no more than moveBatch, moveAtOnce at a time.
const (
	moveScan   = 4096
	moveBatch  = 32
	moveAtOnce = 4
)

// Reasons why a node moves no attachments.
var (
	ErrNoStore    = errors.New("attachments.store is not set")
	ErrOldVersion = fmt.Errorf("attachments in a store need cluster version %d: run parley cluster raise-version", journal.ObjectsSince)
)

// MoveStep is the result of MoveFiles.
type MoveStep struct {
	Moved   int
	Bytes   int64
	Missing []journal.FileRef // no node has them, or they are damaged on this one
	Last    journal.FileRef   // where the next call continues
	Done    bool              // no attachment follows Last
}

// MoveFiles moves some of the attachments that follow last from the nodes to the object store; the zero value is before the first.
// Each replica then removes its copies. This node must hold the shard. After an error the call can be repeated.
//
// Errors: ErrNoStore, ErrOldVersion, journal.ErrNotHeld, and those of PutFile.
func (h *Host) MoveFiles(ctx context.Context, shard uint16, last journal.FileRef) (MoveStep, error) {
	step := MoveStep{Last: last}
	switch {
	case h.opts.Objects == nil:
		return step, ErrNoStore
	case !h.usesStore():
		return step, ErrOldVersion
	}
	named, err := h.Store.NamedFilesAfter(shard, last, moveScan)
	if err != nil {
		return step, err
	}
	var local []journal.FileRef
	for _, f := range named {
		_, stored, err := h.Store.ObjectOf(shard, f)
		if err != nil {
			return step, err
		}
		if step.Last = f; !stored {
			if local = append(local, f); len(local) == moveBatch {
				break
			}
		}
	}
	step.Done = len(named) < moveScan && len(local) < moveBatch
	var mu sync.Mutex
	var moves errgroup.Group // a failure does not interrupt the other uploads, because erasures wait for interrupted ones
	var failed bool
	moves.SetLimit(moveAtOnce)
	for _, f := range local {
		moves.Go(func() error {
			mu.Lock()
			skip := failed
			mu.Unlock()
			if skip || ctx.Err() != nil {
				return ctx.Err()
			}
			size, err := h.moveFile(shard, f)
			mu.Lock()
			defer mu.Unlock()
			switch {
			case err == nil:
				step.Moved, step.Bytes = step.Moved+1, step.Bytes+size
			case errors.Is(err, journal.ErrNoFile):
				named, err := h.Store.FileNamed(shard, f)
				if named { // otherwise it was erased in the meantime
					step.Missing = append(step.Missing, f)
				}
				return err
			default:
				failed = true
			}
			return err
		})
	}
	err = moves.Wait()
	return step, err
}

// moveFile verifies the content first, because the copies on the other replicas are removed afterwards.
func (h *Host) moveFile(shard uint16, f journal.FileRef) (int64, error) {
	content, size, err := h.OpenFile(shard, f.Conv, f.Hash)
	if err != nil {
		return 0, err
	}
	defer content.Close()
	sum := sha256.New()
	if _, err := io.Copy(sum, content); err != nil {
		return 0, err
	}
	if [32]byte(sum.Sum(nil)) != f.Hash {
		return 0, journal.ErrNoFile
	}
	return size, h.putObject(h.transfers.ctx, shard, f, content, size, journal.ObjectMoved)
}
