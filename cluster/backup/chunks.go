package backup

import (
	"bytes"
	"cmp"
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"

	"parley/cluster/journal"
	"parley/internal/objectstore"
)

// chunkedFormat is the format of backups that consist of chunks.
const chunkedFormat = 4

// Names in a destination with chunked backups, and in the folder of such a backup. See DESIGN.md.
const (
	chunksName   = "chunks"
	locksName    = "locks"
	startedName  = "STARTED"
	listName     = "CHUNKS"
	contentsName = "CONTENTS"
	missingName  = "MISSING"
)

// maxObject bounds the size of a chunk, which is at most an attachment of 1 GiB, and of a list of chunks.
const maxObject = 1<<31 - 2

// parallel is the number of requests that are sent to a destination at the same time.
const parallel = 8

// Chunked is the part of a manifest that describes a backup of chunks. It can be read without a key.
type Chunked struct {
	Encrypted   bool   `json:"encrypted"`
	Incremental bool   `json:"incremental"` // the chunks are beside the backups and shared with others, and not in its folder
	Attachments int    `json:"attachments"`
	Authority   bool   `json:"authority"`
	Size        int64  `json:"size"`    // bytes of all its chunks
	Written     int64  `json:"written"` // bytes of those that no earlier backup had written
	List        string `json:"chunks_sha256"`
	Contents    string `json:"contents_sha256"`
}

// folder returns the folder with the chunks of the backup.
func (c *Chunked) folder(backup string) string {
	if c.Incremental {
		return chunksName
	}
	return backup + "/" + chunksName
}

// CountMissing returns how many attachments a chunked backup lacks. It needs no key. The error is fs.ErrNotExist if the
// destination does not have the backup.
func CountMissing(ctx context.Context, d Destination, backup string) (int, error) {
	text, err := d.Get(ctx, backup+"/"+missingName)
	if errors.Is(err, fs.ErrNotExist) {
		_, err = d.Get(ctx, backup+"/"+sumName)
		return 0, err
	}
	if err != nil {
		return 0, err
	}
	return strconv.Atoi(string(text))
}

// contents is what a chunked backup consists of. It is encrypted like the chunks.
type contents struct {
	Namer   namer             `json:"name_key"`
	Shards  []chunkedShard    `json:"shards"`
	Keys    map[string][]byte `json:"keys"` // the node's folder of keys
	Gone    []string          `json:"gone,omitempty"`
	Missing []string          `json:"missing,omitempty"`
}

// chunkedShard has what a snapshot needs beside the position in the manifest.
type chunkedShard struct {
	Hash   uint64    `json:"hash"`
	Rows   uint64    `json:"rows"`
	Chunks []chunkID `json:"chunks"` // in the order of the rows
}

// chunkID is the name of a chunk.
type chunkID [16]byte

// MarshalText returns hex digits.
func (c chunkID) MarshalText() ([]byte, error) { return hex.AppendEncode(nil, c[:]), nil }

// UnmarshalText parses hex digits.
func (c *chunkID) UnmarshalText(text []byte) error {
	if len(text) != hex.EncodedLen(len(c)) {
		return fmt.Errorf("%q is not the name of a chunk", text)
	}
	_, err := hex.Decode(c[:], text)
	return err
}

// namer is the secret key with which chunks are named, so that a name does not confirm a guess of the content.
type namer []byte

// newNamer derives the key from the recipients too, because a chunk must not be reused for a backup with other recipients.
func newNamer(secret []byte, r Recipients) namer {
	return namer(secret).sum("parley backup chunks 1\n", []byte(strings.Join(r.texts, " ")))
}

func (n namer) sum(kind string, data []byte) []byte {
	m := hmac.New(sha256.New, n)
	m.Write([]byte(kind))
	m.Write(data)
	return m.Sum(nil)
}

func (n namer) rows(data []byte) chunkID { return chunkID(n.sum("rows\n", data)) }

// attachment needs only the row of an attachment, so one that is stored already is not read again.
func (n namer) attachment(f journal.FileRef) chunkID {
	return chunkID(n.sum("file\n", slices.Concat(f.Conv[:], f.Hash[:])))
}

// chunk is a stored chunk. It has no pointers and 24 bytes, because there may be tens of millions.
type chunk struct {
	id     chunkID
	origin uint32 // the time in the name of the backup that wrote it, in Unix seconds
	size   uint32
}

const chunkLen = 24

// nameTime is the layout of the time in names.
const nameTime = "20060102T150405Z"

// Name returns the name of a backup. It sorts by time and contains the cluster.
func Name(began time.Time, cluster string) string {
	return "parley-" + began.UTC().Format(nameTime) + "-" + cluster[:min(8, len(cluster))]
}

// IsNameOf reports whether Name returns this name for the cluster.
func IsNameOf(name, cluster string) bool {
	stamp, _, _ := strings.Cut(strings.TrimPrefix(name, "parley-"), "-")
	at, err := time.Parse(nameTime, stamp)
	return err == nil && Name(at, cluster) == name
}

func (c chunk) written() time.Time { return time.Unix(int64(c.origin), 0).UTC() }

func (c chunk) key(folder string) string {
	return fmt.Sprintf("%s/%s/%x/%x", folder, c.written().Format(nameTime), c.id[:1], c.id[:])
}

// parseChunk is the inverse of key.
func parseChunk(folder, key string) (c chunk, ok bool) {
	stamp, _, _ := strings.Cut(strings.TrimPrefix(key, folder+"/"), "/")
	at, err := time.Parse(nameTime, stamp)
	c.origin = uint32(at.Unix())
	ok = err == nil && c.id.UnmarshalText([]byte(path.Base(key))) == nil && c.key(folder) == key
	return c, ok
}

func compareChunks(a, b chunk) int {
	return cmp.Or(bytes.Compare(a.id[:], b.id[:]), cmp.Compare(a.origin, b.origin))
}

// chunkList is sorted by compareChunks.
type chunkList []chunk

// find returns the newest chunk with a name, because a damaged one is written again.
func (l chunkList) find(name chunkID) (chunk, bool) {
	i, ok := slices.BinarySearchFunc(l, name, func(c chunk, name chunkID) int { return bytes.Compare(c.id[:], name[:]) })
	if !ok {
		return chunk{}, false
	}
	for i+1 < len(l) && l[i+1].id == name {
		i++
	}
	return l[i], true
}

func (l chunkList) encode() []byte {
	b := make([]byte, 0, len(l)*chunkLen)
	for _, c := range l {
		b = binary.BigEndian.AppendUint32(binary.BigEndian.AppendUint32(append(b, c.id[:]...), c.origin), c.size)
	}
	return b
}

// chunkFolder is the content of a folder of chunks.
type chunkFolder struct {
	all       chunkList
	archived  chunkList // those of all that the store has archived
	temporary []string  // the keys of the files that interrupted writers have left
}

// storedChunks lists a folder of chunks.
func storedChunks(ctx context.Context, d Destination, folder string) (f chunkFolder, err error) {
	err = d.Walk(ctx, folder, func(o objectstore.Object) {
		dir, file := path.Split(o.Key)
		name, suffix, _ := strings.Cut(file, ".")
		switch c, ok := parseChunk(folder, dir+name); {
		case ok && strings.HasSuffix(suffix, partSuffix):
			f.temporary = append(f.temporary, o.Key)
		case ok && suffix == "":
			c.size = uint32(o.Size)
			f.all = append(f.all, c)
			if o.Archived {
				f.archived = append(f.archived, c)
			}
		}
	})
	slices.SortFunc(f.all, compareChunks)
	slices.SortFunc(f.archived, compareChunks)
	return f, err
}

func (f chunkFolder) isArchived(c chunk) bool {
	_, ok := slices.BinarySearchFunc(f.archived, c, compareChunks)
	return ok
}

// readList returns the chunks that a backup needs.
func readList(ctx context.Context, d Destination, name string, m *Manifest) (chunkList, error) {
	data, err := readChecked(ctx, d, name, listName, m.Chunked.List)
	if err != nil {
		return nil, err
	}
	all := make(chunkList, 0, len(data)/chunkLen)
	for ; len(data) >= chunkLen; data = data[chunkLen:] {
		all = append(all, chunk{chunkID(data), binary.BigEndian.Uint32(data[16:]), binary.BigEndian.Uint32(data[20:])})
	}
	if len(data) > 0 || !slices.IsSortedFunc(all, compareChunks) {
		return nil, damaged(Location(d, name), listName+" cannot be read")
	}
	return all, nil
}

// readChecked reads a file of a backup whose checksum is in the manifest.
func readChecked(ctx context.Context, d Destination, name, file, sum string) ([]byte, error) {
	data, err := d.Get(ctx, name+"/"+file)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil, damaged(Location(d, name), file+" is missing")
	case err == nil && checksum(data) != sum:
		return nil, damaged(Location(d, name), file+" has changed")
	}
	return data, err
}

func checksum(data []byte) string {
	sum := sha256.Sum256(data)
	return hex.EncodeToString(sum[:])
}

// checkStored returns ErrDamaged unless all chunks of a backup are stored with their lengths. It names the backups that wrote the
// missing ones.
func checkStored(d Destination, name string, m *Manifest, needed, stored chunkList) error {
	folder := m.Chunked.folder(name)
	var faults []string
	missing := map[uint32]int{}
	var first []chunk
	for _, c := range needed {
		switch i, ok := slices.BinarySearchFunc(stored, c, compareChunks); {
		case !ok:
			if missing[c.origin]++; missing[c.origin] == 1 {
				first = append(first, c)
			}
		case stored[i].size != c.size && len(faults) < mostFaults:
			faults = append(faults, fmt.Sprintf("%s has %d bytes, not %d", c.key(folder), stored[i].size, c.size))
		}
	}
	for _, c := range first[:min(len(first), mostFaults)] {
		faults = append(faults, fmt.Sprintf("it lacks %d of the chunks that %s wrote, such as %s", missing[c.origin], Name(c.written(), m.Cluster), c.key(folder)))
	}
	if len(faults) > 0 {
		return damaged(Location(d, name), strings.Join(faults, "; "))
	}
	return nil
}
