package search_test

import (
	"testing"
	"testing/synctest"
	"time"

	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/msg/conv"
)

// A sample has the size that was asked for, covers the whole period, and has only conversations
// that the viewer may read.
func TestQuestionsAreSampled(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const count = 6 * id.MaxShards
		l := newLog()
		for n := range int(count) {
			c, queue := id.ID{0: 'c', 14: byte(n >> 8), 15: byte(n)}, number('q', byte(1+n%2))
			l.write(c, &conv.Event{Body: &conv.Event_Started{Started: &conv.Started{Queue: queue.Bytes(), Number: uint64(n)}}})
			l.write(c, &conv.Event{Body: &conv.Event_Posted{Posted: &conv.Posted{Text: "Is my parcel late?"}}})
			time.Sleep(time.Hour)
		}
		x := open(t, l, "")
		defer func() { _ = x.Close() }()
		time.Sleep(10 * time.Minute)
		q := &listing.QuestionsQuery{Viewer: number('a', 1).Bytes(), PerShard: 1, Shards: everyShard}
		found, err := x.Questions(t.Context(), q)
		if err != nil {
			t.Fatal(err)
		}
		numbers, thirds := map[uint64]bool{}, map[uint64]bool{}
		for _, question := range found.Questions {
			numbers[question.Number], thirds[3*question.Number/count] = true, true
			if question.Number%2 == 1 {
				t.Errorf("conversation %d is in another queue", question.Number)
			}
		}
		if found.Total != count/2 || found.Read != id.MaxShards || len(numbers) != id.MaxShards || len(thirds) != 3 {
			t.Errorf("read %d of %d: %d questions, in the thirds %v", found.Read, found.Total, len(numbers), thirds)
		}
	})
}
