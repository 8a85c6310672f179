package journal

import (
	"encoding/binary"
	"errors"
	"fmt"
	"time"

	"github.com/cockroachdb/pebble/v2"

	"parley/engine/id"
)

// ObjectsSince is the cluster version from which the log may contain an ObjectChange.
const ObjectsSince = 4

// Errors of attachments in an object store.
var (
	ErrStoreUnavailable = errors.New("the store of attachments is not available")
	ErrOtherStore       = fmt.Errorf("%w: this node's attachments.store is not the one that has the file", ErrStoreUnavailable)
)

// Object is the content of an attachment in an object store. See "Attachments in an object store" in DESIGN.md.
type Object struct {
	FileRef
	Name  id.ID // random, so that no name is used again after its object was removed
	Store id.ID // identifies the store
	Size  int64
	At    time.Time // when its upload began
}

// ObjectState says why no event references an object. The numbers are part of the disk format.
type ObjectState byte

// The states of an object that no event references.
const (
	ObjectWriting  ObjectState = 1 // its upload has not ended, or has failed
	ObjectUnsent   ObjectState = 2 // it is the content of its attachment, which an event may still reference
	ObjectReleased ObjectState = 3 // it is to be removed from the store. This state is final
)

// LooseObject is an object that no event references.
type LooseObject struct {
	Object
	State ObjectState
}

// ObjectOp is a step in the life of an object. A step that does not fit the state has no effect, so each may be repeated. The
// numbers are part of the format of the log.
type ObjectOp byte

// The steps in the life of an object.
const (
	ObjectBegun     ObjectOp = 1 // its upload is about to begin
	ObjectUploaded  ObjectOp = 2 // it is in the store, and replaces an earlier object of the attachment
	ObjectMoved     ObjectOp = 3 // like ObjectUploaded, but it is released if the attachment was erased in the meantime
	ObjectAbandoned ObjectOp = 4 // releases it if it is in ObjectWriting
	ObjectExpired   ObjectOp = 5 // releases it if it is in ObjectUnsent
	ObjectRemoved   ObjectOp = 6 // it was released, and is not in the store any more
)

// ObjectChange is the content of a batch that records a step.
type ObjectChange struct {
	Op ObjectOp
	Object
}

// objectLen is the length of an encoded object without its FileRef.
const objectLen = 16 + 16 + 8 + 8

func (o Object) append(b []byte) []byte {
	b = append(append(b, o.Name[:]...), o.Store[:]...)
	return binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint64(b, uint64(o.Size)), uint64(millis(o.At)))
}

func objectOf(f FileRef, b []byte) Object {
	return Object{f, id.FromBytes(b[:16]), id.FromBytes(b[16:32]), int64(binary.BigEndian.Uint64(b[32:])), timeOf(int64(binary.BigEndian.Uint64(b[40:])))}
}

// fileRefOf reads the id and the hash of an attachment.
func fileRefOf(b []byte) FileRef { return FileRef{id.FromBytes(b[:16]), [32]byte(b[16:48])} }

// Append appends the encoded change.
func (c *ObjectChange) Append(b []byte) []byte {
	return c.append(append(append(append(b, byte(c.Op)), c.Conv[:]...), c.Hash[:]...))
}

// ReadObjectChange decodes the output of Append. It returns nil for other bytes.
func ReadObjectChange(b []byte) *ObjectChange {
	if len(b) != 1+48+objectLen || ObjectOp(b[0]) < ObjectBegun || ObjectOp(b[0]) > ObjectRemoved {
		return nil
	}
	return &ObjectChange{ObjectOp(b[0]), objectOf(fileRefOf(b[1:]), b[49:])}
}

func objectKey(shard uint16, f FileRef) []byte {
	key := fileKey(nil, shard, f)
	key[shardPrefix] = byte(subObjects)
	return key
}

func looseKey(shard uint16, o Object) []byte {
	key := fileKey(nil, shard, o.FileRef)
	key[shardPrefix] = byte(subLoose)
	return append(key, o.Name[:]...)
}

// readObject decodes the value of objectKey, which is nil if the attachment has no object.
func readObject(f FileRef, v []byte) (o Object, found bool, err error) {
	if v == nil {
		return o, false, nil
	}
	if len(v) != 1+objectLen || v[0] != format {
		return o, false, corrupt("the object of an attachment of %s", f.Conv)
	}
	return objectOf(f, v[1:]), true, nil
}

// readLoose decodes the value of looseKey. The state is 0 for nil.
func readLoose(f FileRef, v []byte) (LooseObject, error) {
	if v == nil {
		return LooseObject{}, nil
	}
	if len(v) != 2+objectLen || v[0] != format {
		return LooseObject{}, corrupt("an unreferenced object of %s", f.Conv)
	}
	return LooseObject{objectOf(f, v[2:]), ObjectState(v[1])}, nil
}

// ObjectOf returns the object that has the content of an attachment.
func (s *Store) ObjectOf(shard uint16, f FileRef) (o Object, found bool, err error) {
	v, err := s.getState(shard, objectKey(shard, f))
	if err != nil {
		return o, false, err
	}
	return readObject(f, v)
}

// LooseObjects returns the objects of a shard that no event references.
func (s *Store) LooseObjects(shard uint16) ([]LooseObject, error) {
	return s.looseObjects(shard, nil)
}

// LooseObjectsOf is LooseObjects for one conversation.
func (s *Store) LooseObjectsOf(shard uint16, conv id.ID) ([]LooseObject, error) {
	return s.looseObjects(shard, &conv)
}

func (s *Store) looseObjects(shard uint16, only *id.ID) ([]LooseObject, error) {
	prefix := subKey(shard, subLoose)
	c, err := s.scan(shard, prefix)
	if err != nil {
		return nil, err
	}
	from := prefix
	if only != nil {
		from = looseKey(shard, Object{Conv: *only})
	}
	var out []LooseObject
	err = c.close(c.each(prefix, from, func(rest, v []byte) (bool, error) {
		f := fileRefOf(rest[1:])
		if only != nil && f.Conv != *only {
			return false, nil
		}
		o, err := readLoose(f, v)
		out = append(out, o)
		return true, err
	}))
	return out, err
}

// CountFiles returns how many of the attachments that events reference are on the nodes, and how many in an object store.
func (s *Store) CountFiles(shard uint16) (local, stored int, err error) {
	files, objects, loose := subKey(shard, subFiles), subKey(shard, subObjects), subKey(shard, subLoose)
	c, err := s.scan(shard, files, objects, loose)
	if err != nil {
		return 0, 0, err
	}
	var named int
	err = c.close(errors.Join(
		c.each(files, files, func(_, _ []byte) (bool, error) { named++; return true, nil }),
		c.each(objects, objects, func(_, _ []byte) (bool, error) { stored++; return true, nil }),
		c.each(loose, loose, func(rest, v []byte) (bool, error) {
			o, err := readLoose(fileRefOf(rest[1:]), v)
			if o.State == ObjectUnsent {
				stored--
			}
			return true, err
		}),
	))
	return named - stored, stored, err
}

// NamedFilesAfter returns at most limit of the attachments that follow one in the result of NamedFiles.
func (s *Store) NamedFilesAfter(shard uint16, last FileRef, limit int) ([]FileRef, error) {
	prefix := subKey(shard, subFiles)
	c, err := s.scan(shard, prefix)
	if err != nil {
		return nil, err
	}
	var out []FileRef
	err = c.close(c.each(prefix, append(fileKey(nil, shard, last), 0), func(rest, _ []byte) (bool, error) {
		out = append(out, fileRefOf(rest[1:]))
		return len(out) < limit, nil
	}))
	return out, err
}

// RestoreObject records the object of an attachment after RestoreShard, before the groups run. The row is on disk after Close.
func (s *Store) RestoreObject(shard uint16, o Object) error {
	return s.db.Set(objectKey(shard, o.FileRef), o.append([]byte{format}), pebble.NoSync)
}
