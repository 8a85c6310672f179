package articles_test

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	_ "embed"
	"encoding/json"
	"math/rand/v2"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"
)

// The recording is of llama.cpp b9222 with paraphrase-multilingual-MiniLM-L12-v2. To renew it:
//
//	curl --json @request.json http://localhost:8080/v1/embeddings | gzip -9n >answer.json.gz
var (
	//go:embed testdata/request.json
	recordedRequest []byte
	//go:embed testdata/answer.json.gz
	recordedAnswer []byte
)

type request struct{ Input []string }

type item struct {
	Index     int       `json:"index"`
	Embedding []float32 `json:"embedding"`
}

type answer struct {
	Data []item `json:"data"`
}

var recorded = sync.OnceValue(func() map[string][]float32 {
	var asked request
	var got answer
	unpacked, err := gzip.NewReader(bytes.NewReader(recordedAnswer))
	if err != nil || json.NewDecoder(unpacked).Decode(&got) != nil || json.Unmarshal(recordedRequest, &asked) != nil {
		panic("the recording cannot be read")
	}
	vectors := map[string][]float32{}
	for _, one := range got.Data {
		vectors[asked.Input[one.Index]] = one.Embedding
	}
	return vectors
})

// vectorOf returns the recorded vector of a text, or one that is like no other.
func vectorOf(text string) []float32 {
	v := slices.Clone(recorded()[text])
	random := rand.New(rand.NewChaCha8(sha256.Sum256([]byte(text))))
	for len(v) < 384 {
		v = append(v, float32(random.IntN(19)-9))
	}
	return v
}

// fault is how a server differs from the recorded one.
type fault struct {
	delay   time.Duration
	status  int
	refuses string // a word
	convert func([]float32) []float32

	maxTexts   int  // of a request; 0 = any number
	perMinute  int  // texts; 0 = any number
	retryAfter bool // a refusal of the rate says when the minute ends
}

// server answers from the recording.
type server struct {
	mu    sync.Mutex
	fault fault
	texts []string
	key   string

	minute  time.Time // in which it has taken used texts
	used    int
	refused int // requests beyond the limits
}

// admitLocked answers a request that is beyond the limits, and reports whether it is within them.
func (s *server) admitLocked(w http.ResponseWriter, texts int) bool {
	minute := time.Now().Truncate(time.Minute)
	if minute.After(s.minute) {
		s.minute, s.used = minute, 0
	}
	switch f := s.fault; {
	case f.maxTexts > 0 && texts > f.maxTexts:
		http.Error(w, "batch size is invalid", http.StatusBadRequest)
	case f.perMinute > 0 && s.used+texts > f.perMinute:
		if f.retryAfter {
			w.Header().Set("Retry-After", strconv.Itoa(60-time.Now().Second()))
		}
		http.Error(w, "quota exceeded", http.StatusTooManyRequests)
	default:
		s.used += texts
		return true
	}
	s.refused++
	return false
}

func (s *server) refusals() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.refused
}

func (s *server) set(f fault) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.fault = f
}

// take returns the texts that have arrived since the last call, and the last key.
func (s *server) take() (texts, key string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	texts = strings.Join(s.texts, "|")
	s.texts = nil
	return texts, s.key
}

func (s *server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	var asked request
	_ = json.NewDecoder(r.Body).Decode(&asked) // the answer is empty then
	s.mu.Lock()
	if !s.admitLocked(w, len(asked.Input)) {
		s.mu.Unlock()
		return
	}
	s.texts = append(s.texts, asked.Input...)
	s.key = strings.TrimPrefix(r.Header.Get("Authorization"), "Bearer ")
	f := s.fault
	s.mu.Unlock()
	select {
	case <-time.After(f.delay):
	case <-r.Context().Done():
	}
	var out answer
	for i, text := range asked.Input {
		if len(text) > 510 || f.refuses != "" && strings.Contains(text, f.refuses) {
			f.status = http.StatusInternalServerError // as llama.cpp answers to too many tokens
		}
		v := vectorOf(text)
		if f.convert != nil {
			v = f.convert(v)
		}
		out.Data = append(out.Data, item{i, v})
	}
	if f.status != 0 {
		http.Error(w, "cannot process "+strings.Join(asked.Input, ", "), f.status)
		return
	}
	_ = json.NewEncoder(w).Encode(out) // the client may have gone
}
