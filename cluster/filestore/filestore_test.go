package filestore_test

import (
	"bytes"
	"crypto/rand"
	"errors"
	"io"
	"log/slog"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/johannesboyne/gofakes3"
	"github.com/johannesboyne/gofakes3/backend/s3mem"

	"parley/cluster/filestore"
	"parley/cluster/journal"
	"parley/engine/id"
	"parley/internal/objectstore"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// serve starts a store with the bucket "bucket".
func serve(t *testing.T) *httptest.Server {
	backend := s3mem.New()
	must(t, backend.CreateBucket("bucket"))
	server := httptest.NewServer(gofakes3.New(backend).Server())
	t.Cleanup(server.Close)
	return server
}

func open(t *testing.T, server *httptest.Server, node byte) *filestore.Store {
	bucket, err := objectstore.Open("s3://bucket/parley", objectstore.Options{Endpoint: server.URL, Region: "us-east-1", AccessKey: "a", SecretKey: "s"})
	must(t, err)
	s := filestore.New(filestore.Options{Bucket: bucket, Node: id.ID{node}, Now: time.Now, Rand: rand.Reader, Logger: slog.New(slog.DiscardHandler)})
	t.Cleanup(s.Close)
	return s
}

func put(t *testing.T, s *filestore.Store, data []byte) journal.Object {
	o, err := s.New(t.Context(), journal.FileRef{}, int64(len(data)))
	must(t, err)
	must(t, s.Put(t.Context(), o, bytes.NewReader(data)))
	return o
}

func TestRanges(t *testing.T) {
	server := serve(t)
	writer, reader := open(t, server, 1), open(t, server, 2)
	for _, size := range []int{0, 1, 128 << 10, 128<<10 + 1, 400_000} {
		data := make([]byte, size)
		_, _ = rand.Read(data)
		f, err := reader.Open(t.Context(), put(t, writer, data))
		must(t, err)
		for _, r := range [][2]int{{0, size}, {size / 2, size * 3 / 4}, {size / 4, size}, {size, size}} {
			_, err := f.Seek(int64(r[0]), io.SeekStart)
			must(t, err)
			if got, err := io.ReadAll(io.LimitReader(f, int64(r[1]-r[0]))); err != nil || !bytes.Equal(got, data[r[0]:r[1]]) {
				t.Errorf("range %v of %d bytes: %d bytes, %v", r, size, len(got), err)
			}
		}
		must(t, f.Close())
	}
}

// A missing object, another store and an unreachable store are told apart.
func TestFailures(t *testing.T) {
	server, ctx := serve(t), t.Context()
	s, other := open(t, server, 1), open(t, serve(t), 1)
	o := put(t, s, []byte("content"))
	put(t, other, []byte("of the same node with other settings"))
	if _, err := other.Open(ctx, o); !errors.Is(err, journal.ErrOtherStore) {
		t.Errorf("read in another store: %v", err)
	}
	if err := other.Remove(ctx, o); !errors.Is(err, journal.ErrOtherStore) {
		t.Errorf("removed in another store: %v", err)
	}
	must(t, s.Remove(ctx, o))
	must(t, s.Remove(ctx, o))
	if _, err := s.Open(ctx, o); !errors.Is(err, journal.ErrNoFile) {
		t.Errorf("a removed object: %v", err)
	}
	server.Close()
	if err := s.Put(ctx, o, strings.NewReader("content")); !errors.Is(err, journal.ErrStoreUnavailable) || !strings.Contains(s.Failure(), "cannot be reached") {
		t.Errorf("an unreachable store: %v, %q", err, s.Failure())
	}
}
