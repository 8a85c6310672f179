// Package files stores and serves attachments. It determines their type and size itself, and does not rely on the information
// sent by clients.
package files

import (
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"mime"
	"path"
	"strings"
	"sync"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/gabriel-vasile/mimetype"

	"parley/actors"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/spelling"
	"parley/gateway/protocol"
	"parley/internal/pixels"
	"parley/service"
	"parley/service/backend"
)

// Limits for a file in addition to its size, which is configurable.
const (
	maxName = 255  // code points
	headLen = 3072 // bytes that are needed to detect a type
)

// inline contains the types that a browser may display. Files of other types are always saved.
var inline = map[string]bool{"image/png": true, "image/jpeg": true, "image/gif": true, "image/webp": true}

// plainFile is the type of a picture that a browser must not decode.
var plainFile = mimetype.Lookup("application/octet-stream")

// Store stores and serves attachments. It is safe for concurrent use.
type Store struct {
	Backend backend.Backend
	Now     func() time.Time
	Bytes   int64 // maximum size of a file
	Most    int   // maximum number of files in a message
	unsent  unsent
	types   struct {
		sync.Mutex
		of map[[32]byte]fileType // by the hash of the content
	}
}

// Upload is a file that a client sends.
type Upload struct {
	Conv    id.ID
	By      event.Author
	Address string // address of the client, for the limit on unsent files; empty: not counted
	Name    string
	Size    int64 // maximum number of bytes according to the client; -1: unknown
	Content io.Reader
}

var errEmpty = errors.New("files: empty")

// Put stores a file of a conversation and returns its properties.
// Errors: too_large, file_refused, unsent_files, files_unavailable, and those of the backend.
func (s *Store) Put(ctx context.Context, u Upload) (protocol.File, *protocol.Error) {
	announced := s.Bytes
	if u.Size >= 0 {
		announced = min(u.Size, s.Bytes)
	}
	if !s.reserveRoom(ctx, &u, announced) {
		return protocol.File{}, protocol.NewError(protocol.UnsentFiles)
	}
	var kept *[32]byte
	var size int64
	defer func() { s.unsent.keep(u.Conv, u.Address, announced, kept, size, s.Now()) }()
	file, hash, err := s.put(&u)
	if hash != ([32]byte{}) { // also a refused file, which remains on disk until it is swept
		kept, size = &hash, file.Size
	}
	return file, err
}

// put stores the file and its receipt. It returns the hash of the stored file.
func (s *Store) put(u *Upload) (protocol.File, [32]byte, *protocol.Error) {
	counted := &counter{r: u.Content}
	hash, size, err := s.Backend.Files().Put(u.Conv, counted, s.Bytes)
	switch {
	case counted.n > s.Bytes:
		return protocol.File{}, hash, protocol.NewError(protocol.TooLarge).With("limit", s.Bytes)
	case err != nil:
		return protocol.File{}, hash, fault(err)
	}
	file := protocol.File{Hash: hex.EncodeToString(hash[:]), Size: size}
	is, err := s.detectType(u.Conv, hash)
	if err == nil && size == 0 {
		err = errEmpty
	}
	if err == nil {
		err = s.Backend.Files().PutLocal(u.Conv, receipt(backend.SecretKey(s.Backend), u.By, u.Conv, hash))
	}
	if err != nil {
		return file, hash, fault(err)
	}
	file.Name, file.Type, file.Width, file.Height = cleanName(u.Name, is.kind), is.kind.String(), is.width, is.height
	return file, hash, nil
}

// counter counts the bytes that the backend reads. One byte beyond the limit means that the file is too large, whatever error
// the backend returns.
type counter struct {
	r io.Reader
	n int64
}

// Read implements io.Reader.
func (c *counter) Read(p []byte) (int, error) {
	n, err := c.r.Read(p)
	c.n += int64(n)
	return n, err
}

func fault(err error) *protocol.Error {
	switch {
	case errors.Is(err, errEmpty), errors.Is(err, pixels.ErrTooLarge):
		return protocol.NewError(protocol.FileRefused)
	case errors.Is(err, actors.ErrStoreUnavailable):
		return service.Fault(err)
	case errors.Is(err, actors.ErrBusy):
		return protocol.NewError(protocol.Busy).After(putAgain)
	case errors.Is(err, actors.ErrDiskFull):
		return protocol.NewError(protocol.DiskFull).After(putAgain)
	}
	return protocol.NewError(protocol.Internal)
}

// putAgain is the delay before a client repeats an upload that failed for a reason other than the upload itself.
const putAgain = 5 * time.Second

// fileType is the detected type of a file, with the size of an image.
type fileType struct {
	kind          *mimetype.MIME
	size          int64
	width, height int32
	damaged       bool // it begins like a picture, but its dimensions are unknown
}

// maxTypes is the number of files whose type is remembered.
const maxTypes = 4096

// detectType returns the type of a stored file. It remembers the types of recent files, so that a message with a file that was just
// uploaded does not wait for the object store.
func (s *Store) detectType(c id.ID, hash [32]byte) (fileType, error) {
	s.types.Lock()
	is, known := s.types.of[hash]
	s.types.Unlock()
	if known {
		return is, nil
	}
	f, size, err := s.Backend.Files().Open(c, hash)
	if err != nil {
		return fileType{}, fmt.Errorf("files: open: %w", err)
	}
	defer f.Close()
	if is, err = typeOf(f, size); err != nil {
		return is, err
	}
	s.types.Lock()
	defer s.types.Unlock()
	if s.types.of == nil || len(s.types.of) >= maxTypes {
		s.types.of = map[[32]byte]fileType{}
	}
	s.types.of[hash] = is
	return is, nil
}

// kindOf determines the type of a file from its first bytes, and returns to its beginning.
func kindOf(f io.ReadSeeker) (*mimetype.MIME, error) {
	head := make([]byte, headLen)
	n, err := io.ReadFull(f, head)
	if err != nil && !errors.Is(err, io.EOF) && !errors.Is(err, io.ErrUnexpectedEOF) {
		return nil, fmt.Errorf("files: read: %w", err)
	}
	if _, err := f.Seek(0, io.SeekStart); err != nil {
		return nil, fmt.Errorf("files: seek: %w", err)
	}
	return mimetype.Detect(head[:n]), nil
}

// typeOf determines the type of a new file, and the dimensions of an image from its header.
func typeOf(f io.ReadSeeker, size int64) (fileType, error) {
	kind, err := kindOf(f)
	if err != nil {
		return fileType{}, err
	}
	is := fileType{kind: kind, size: size}
	shown := inline[kind.String()] || kind.Is("image/avif") // by the pages
	if !shown && !kind.Is("image/vnd.mozilla.apng") {
		return is, nil
	}
	width, height, err := pixels.Size(f)
	if errors.Is(err, pixels.ErrHeader) { // a browser might still decode it, at any size
		return fileType{kind: plainFile, size: size, damaged: true}, nil
	}
	if err != nil {
		return fileType{}, err
	}
	is.width, is.height = int32(width), int32(height)
	if _, err := f.Seek(0, io.SeekStart); err == nil && onItsSide(f) {
		is.width, is.height = is.height, is.width
	}
	return is, nil
}

// servedKind returns the type with which a file is served, and returns to its beginning. A picture
// of unknown size is a plain file, and so is one with too many pixels that an older release took.
func servedKind(f io.ReadSeeker) (*mimetype.MIME, error) {
	is, err := typeOf(f, 0)
	if errors.Is(err, pixels.ErrTooLarge) {
		is.kind = plainFile
	} else if err != nil {
		return nil, err
	}
	_, err = f.Seek(0, io.SeekStart)
	return is.kind, err
}

// Named checks the files that a person attaches to a message of a conversation that the person may read. Only the name is taken
// from the client. It implements service.Files.
//
// Errors: too_many_attachments, invalid, file_gone (also for a file that they may not read), and those of the backend.
func (s *Store) Named(ctx context.Context, who event.Author, v *conv.View, named []protocol.File) ([]*conv.Attachment, *protocol.Error) {
	if len(named) > s.Most {
		return nil, protocol.NewError("too_many_attachments")
	}
	c := id.FromBytes(v.Id)
	out := make([]*conv.Attachment, 0, len(named))
	for _, n := range named {
		hash, ok := ParseHash(n.Hash)
		if !ok {
			return nil, protocol.NewError(protocol.Invalid).With("field", "hash")
		}
		may, err := s.mayAttach(ctx, who, v, hash)
		if err != nil {
			return nil, service.Fault(err)
		}
		if !may {
			return nil, protocol.NewError(protocol.FileGone).With("name", n.Name)
		}
		is, err := s.detectType(c, hash)
		if errors.Is(err, actors.ErrStoreUnavailable) {
			return nil, fault(err)
		}
		if err != nil || !s.Backend.Files().Nameable(c, hash) {
			return nil, protocol.NewError(protocol.FileGone).With("name", n.Name)
		}
		out = append(out, &conv.Attachment{
			Hash: hash[:], Size: is.size, Name: cleanName(n.Name, is.kind), Type: is.kind.String(), Width: is.width, Height: is.height,
		})
	}
	return out, nil
}

// Sent records that a message with these files was accepted, so that they do not count as unsent any more. It implements
// service.Files.
func (s *Store) Sent(c id.ID, named []*conv.Attachment) {
	for _, n := range named {
		s.unsent.sent(c, [32]byte(n.Hash))
	}
}

// Carry copies files from one conversation to another, unless they already exist there. Normally the node that leads the contact
// has copied them before it started the new conversation; a node of an older release does not. It implements service.Files.
//
// Errors: unknown (the client repeats the command, which copies the missing files).
func (s *Store) Carry(from, to id.ID, named []*conv.Attachment) *protocol.Error {
	for _, n := range named {
		if s.Backend.Files().Nameable(to, [32]byte(n.Hash)) {
			continue
		}
		if err := s.copy(from, to, [32]byte(n.Hash)); err != nil {
			return protocol.NewError(protocol.Unknown).After(carryAgain)
		}
	}
	return nil
}

// carryAgain is the delay before a client repeats a message whose files could not be copied.
const carryAgain = time.Second

func (s *Store) copy(from, to id.ID, hash [32]byte) error {
	f, size, err := s.Backend.Files().Open(from, hash)
	if err != nil {
		return fmt.Errorf("files: open: %w", err)
	}
	defer f.Close()
	if _, _, err := s.Backend.Files().Put(to, f, size); err != nil {
		return fmt.Errorf("files: copy: %w", err)
	}
	return nil
}

// ParseHash parses 64 lower-case hex digits.
func ParseHash(s string) (hash [32]byte, ok bool) {
	b, err := hex.DecodeString(s)
	if err != nil || len(b) != len(hash) || strings.ToLower(s) != s {
		return hash, false
	}
	return [32]byte(b), true
}

// cleanName removes folders, control characters and what spelling.Clean removes from a name, and shortens it to maxName.
func cleanName(name string, kind *mimetype.MIME) string {
	name = path.Base(strings.ReplaceAll(name, `\`, "/"))
	name = spelling.Clean(strings.Map(func(r rune) rune {
		if r == utf8.RuneError || unicode.IsControl(r) {
			return -1
		}
		return r
	}, name))
	if r := []rune(name); len(r) > maxName {
		name = string(r[:maxName])
	}
	if strings.Trim(name, "./") == "" {
		return "file" + kind.Extension()
	}
	return name
}

// Disposition returns the Content-Disposition header for a type: either displayed by the browser or saved.
func Disposition(kind *mimetype.MIME, hash string) string {
	how := "attachment"
	if inline[kind.String()] {
		how = "inline"
	}
	return mime.FormatMediaType(how, map[string]string{"filename": hash[:12] + kind.Extension()})
}

// Open opens a file of a conversation that a person may read, and returns its type. An older release may have left the file with
// the previous conversation of the same customer.
//
// Errors: not_found, also for a file that the person may not read, and those of the backend.
func (s *Store) Open(ctx context.Context, who event.Author, v *conv.View, hash [32]byte) (io.ReadSeekCloser, *mimetype.MIME, *protocol.Error) {
	may, err := s.mayRead(ctx, who, v, hash)
	if err != nil {
		return nil, nil, service.Fault(err)
	}
	if !may {
		return nil, nil, protocol.NewError(protocol.NotFound)
	}
	f, kind, bad := s.open(id.FromBytes(v.Id), hash)
	if bad != nil && bad.Code == protocol.NotFound && len(v.Previous) > 0 {
		return s.open(id.FromBytes(v.Previous), hash)
	}
	return f, kind, bad
}

func (s *Store) open(c id.ID, hash [32]byte) (io.ReadSeekCloser, *mimetype.MIME, *protocol.Error) {
	f, _, err := s.Backend.Files().Open(c, hash)
	if err == nil {
		var kind *mimetype.MIME
		if kind, err = servedKind(f); err == nil {
			return f, kind, nil
		}
		_ = f.Close()
	}
	if errors.Is(err, actors.ErrStoreUnavailable) {
		return nil, nil, fault(err)
	}
	return nil, nil, protocol.NewError(protocol.NotFound)
}
