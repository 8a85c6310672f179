package store_test

import (
	"encoding/binary"
	"fmt"
	"math/rand/v2"
	"testing"

	"parley/index/store"
	"parley/internal/benchcost"
)

// BenchmarkErasure erases an old row after each 200 new ones, in a store with keys like those of the list of conversations.
func BenchmarkErasure(b *testing.B) {
	for _, size := range []int{50_000, 500_000} {
		b.Run(fmt.Sprint(size), func(b *testing.B) {
			s, err := store.Open(store.Options{Dir: b.TempDir()})
			if err != nil {
				b.Fatal(err)
			}
			defer s.Close()
			dice, count := rand.New(rand.NewPCG(1, 1)), 0
			row := func(n int) []byte { return binary.BigEndian.AppendUint64(store.Key(3, uint16(n%10)), uint64(n)) }
			add := func() {
				batch := s.Batch()
				for range 200 {
					batch.Set(row(count), []byte(benchcost.Text(dice, 60)))
					for _, values := range []int{20, 500, 1 << 30} { // queue, agent, customer
						batch.Set(fmt.Append(store.Key(4, uint16(count%10)), values, dice.IntN(values), count), nil)
					}
					count++
				}
				if err := batch.CommitSoon(); err != nil {
					b.Fatal(err)
				}
			}
			erase := func() {
				batch, key := s.Batch(), row(dice.IntN(size))
				batch.Set(key, nil)
				batch.Erase(key)
				if err := batch.Commit(); err != nil {
					b.Fatal(err)
				}
				if err := s.Purge(b.Context()); err != nil {
					b.Fatal(err)
				}
			}
			for count < size {
				add()
			}
			erase() // it waits for the compactions that the filling has left
			benchcost.Run(b, add, erase)
		})
	}
}
