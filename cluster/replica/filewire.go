package replica

import (
	"encoding/binary"
	"fmt"

	"parley/cluster/journal"
	"parley/engine/id"
)

// fileFormat is the first byte of the header of an attachment's stream. files_test.go contains the expected bytes.
const fileFormat = 1

// fileOp is the purpose of a stream about an attachment.
type fileOp byte

const (
	filePut    fileOp = 1 // an upload to store
	fileSpread fileOp = 2 // an upload to be distributed to a majority of the shard's replicas
	fileWant   fileOp = 3 // a request for an attachment, which is sent on a separate stream; this one has no content
	fileHave   fileOp = 4 // a requested attachment
	fileFresh  fileOp = 5 // asks whether an event may reference the attachment; no error means yes
	fileLack   fileOp = 6 // the requested attachment does not exist on this node; the stream has no content

	// Since cluster version 4.
	fileObject      fileOp = 7 // a journal.ObjectChange for the leader to record
	fileUnavailable fileOp = 8 // like fileLack, for an attachment in an object store that this node cannot read
)

// fileHeader precedes the content of an attachment.
type fileHeader struct {
	op    fileOp
	shard uint16
	ref   journal.FileRef
	want  uint64 // number of the request, which is repeated in the answer
}

const fileHeaderLen = 2 + 2 + 16 + 32 + 8

func (f fileHeader) encode() []byte {
	b := make([]byte, 0, fileHeaderLen)
	b = append(b, fileFormat, byte(f.op), byte(f.shard>>8), byte(f.shard))
	b = append(append(b, f.ref.Conv[:]...), f.ref.Hash[:]...)
	return binary.BigEndian.AppendUint64(b, f.want)
}

func readFileHeader(b []byte) (fileHeader, error) {
	if len(b) != fileHeaderLen || b[0] != fileFormat {
		return fileHeader{}, fmt.Errorf("%w: header of an attachment", errWire)
	}
	f := fileHeader{op: fileOp(b[1]), shard: binary.BigEndian.Uint16(b[2:]), want: binary.BigEndian.Uint64(b[52:])}
	f.ref.Conv = id.FromBytes(b[4:20])
	copy(f.ref.Hash[:], b[20:52])
	if f.op < filePut || f.op > fileUnavailable || int(f.shard) >= id.MaxShards {
		return fileHeader{}, fmt.Errorf("%w: header of an attachment", errWire)
	}
	return f, nil
}
