package articles_test

import (
	"fmt"
	"math/rand/v2"
	"runtime"
	"strings"
	"testing"
	"time"

	"parley/engine/articles"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/msg/art"
	"parley/engine/stage"
)

// writer returns a function that writes texts of up to a number of bytes. Its 100,000 words are made of English syllables, so many are
// alike, and their frequencies follow Zipf's law.
func writer() func(size int) string {
	random := rand.New(rand.NewPCG(1, 2))
	onsets, vowels := strings.Split("b c d f g h l m n p r s t v w ch st tr pr sh ", " "), strings.Fields("a e i o u e a ou ea")
	codas := strings.Split("n r s t l ng ck m d    ", " ")
	pick := func(of []string) string { return of[random.IntN(len(of))] }
	words := make([]string, 100_000)
	for i := range words {
		for range 1 + random.IntN(3) {
			words[i] += pick(onsets) + pick(vowels) + pick(codas)
		}
	}
	zipf := rand.NewZipf(random, 1.1, 3, uint64(len(words)-1))
	return func(size int) string {
		var b strings.Builder
		for b.Len() < size-20 {
			b.WriteString(words[zipf.Uint64()] + " ")
		}
		return b.String()
	}
}

func liveHeap() float64 {
	var m runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&m)
	return float64(m.HeapAlloc)
}

// BenchmarkSearch measures a full knowledge base of usual articles, and one of the longest. The results are in engine/articles/DESIGN.md.
func BenchmarkSearch(b *testing.B) {
	for _, size := range []int{2000, 20_000} {
		b.Run(fmt.Sprint(size), func(b *testing.B) {
			write, s, env := writer(), articles.New(), newStage().Env()
			var puts []*event.Event
			for n := range articles.MaxArticles {
				a := &art.Article{Id: stage.ID(uint64(1000 + n)).Bytes(), Title: write(60), Text: write(size)}
				puts = append(puts, &event.Event{Body: &art.Event{Body: &art.Event_ArticlePut{ArticlePut: &art.ArticlePut{Article: a}}}})
			}
			heap, start := liveHeap(), time.Now()
			for _, e := range puts {
				s.Evolve(e)
			}
			load, index := time.Since(start), liveHeap()-heap
			b.Run("replace", func(b *testing.B) {
				for n := 0; b.Loop(); n++ {
					s.Evolve(puts[n%len(puts)])
				}
				b.ReportMetric(load.Seconds(), "s/load")
				b.ReportMetric(index/1e6, "MB/index")
			})
			for _, c := range []struct {
				name    string
				command func() *art.Command
			}{
				{"suggest", func() *art.Command { return suggest(write(70), "en", shop) }},
				{"longest question", func() *art.Command { return suggest(write(10_000), "en", shop) }},
				{"find", func() *art.Command { return find(write(70), nil, 50) }},
				{"first letters", func() *art.Command { return find(write(30)[:2], nil, 50) }},
				{"list", func() *art.Command { return find("", nil, 50) }},
			} {
				b.Run(c.name, func(b *testing.B) {
					for b.Loop() {
						if _, err := s.Decide(entity.Input{By: event.System, Body: c.command()}, env); err != nil {
							b.Fatal(err)
						}
					}
				})
			}
		})
	}
}
