package openai

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"parley/internal/fuzztest"
)

func FuzzStream(f *testing.F) {
	seeds := []string{
		`data: {"choices":[{"delta":{"content":"<think>a</think>b"},"finish_reason":"stop"}]}`,
		`{"choices":[{"message":{"content":[{"type":"text","text":"a"},{"type":"thinking"}]}}]}`,
	}
	files, err := filepath.Glob("testdata/llama.cpp/*.txt")
	if err != nil || len(files) == 0 {
		f.Fatalf("no recorded answers: %v", err)
	}
	for _, file := range files {
		body, err := os.ReadFile(file)
		if err != nil {
			f.Fatal(err)
		}
		seeds = append(seeds, string(body))
	}
	limit := fuzztest.Limit{Fixed: 1 << 20, PerByte: 300}
	fuzztest.Run(f, limit, seeds, func(t *testing.T, body string) {
		s := stream{progress: func(string) {}}
		err := s.read(strings.NewReader(body))
		if err == nil && s.finish == "" {
			t.Error("an answer without an end is accepted")
		}
	})
}
