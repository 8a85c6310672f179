package backup_test

import (
	"strings"
	"testing"
	"time"

	"parley/cluster/journal"
)

func TestShipperStoresAttachmentsAndGoesOnWithoutLostOnes(t *testing.T) {
	withShippers(t, func(t *testing.T, s *shipping) {
		if _, _, err := s.nodes[2].host.PutFile(third, conv.ID, strings.NewReader(picture), 0); err != nil {
			t.Fatal(err)
		}
		lost := journal.FileRef{Conv: conv.ID, Hash: [32]byte{1}}
		s.propose(&journal.Batch{Shard: third, Files: []journal.FileMark{{Hash: hash}, {Hash: lost.Hash}}})
		s.talk(1)
		time.Sleep(4 * time.Second)
		files := s.complete().Files
		if missing, ok := files[lost]; string(files[ref]) != picture || !ok || missing != nil {
			t.Errorf("attachments %q", files)
		}
	})
}

func TestAttachmentThatCannotBeReadHoldsUpNothingAndIsStoredLater(t *testing.T) {
	withShippers(t, func(t *testing.T, s *shipping) {
		s.hanging.Store(true)
		if _, _, err := s.nodes[2].host.PutFile(third, conv.ID, strings.NewReader(picture), 0); err != nil {
			t.Fatal(err)
		}
		s.propose(&journal.Batch{Shard: third, Files: []journal.FileMark{{Hash: hash}}})
		s.talk(1)
		time.Sleep(4 * time.Second)
		if got := s.complete().Files[ref]; got != nil {
			t.Fatalf("the log has %q", got)
		}
		s.hanging.Store(false)
		time.Sleep(70 * time.Second) // an attempt may still hang
		if got := s.complete().Files[ref]; string(got) != picture {
			t.Errorf("the log has %q", got)
		}
	})
}
