package replica

import (
	"encoding/binary"

	pb "go.etcd.io/raft/v3/raftpb"
)

// reader decodes numbers and byte strings from b. After the first error all results are zero.
type reader struct {
	b    []byte
	fail bool
}

func (r *reader) uint() uint64 {
	v, n := binary.Uvarint(r.b)
	if n <= 0 {
		r.fail, r.b = true, nil
		return 0
	}
	r.b = r.b[n:]
	return v
}

func (r *reader) byte() byte {
	if len(r.b) == 0 {
		r.fail = true
		return 0
	}
	v := r.b[0]
	r.b = r.b[1:]
	return v
}

func (r *reader) bytes() []byte {
	n := r.uint()
	if n > uint64(len(r.b)) {
		r.fail, r.b = true, nil
		return nil
	}
	v := r.b[:n:n]
	r.b = r.b[n:]
	return v
}

// count reads the number of elements that follow, which have at least min bytes each. A wrong number therefore cannot cause a
// large allocation.
func (r *reader) count(min int) int {
	n := r.uint()
	if n > uint64(len(r.b)/min) {
		r.fail, r.b = true, nil
		return 0
	}
	return int(n)
}

func (r *reader) entries() []*pb.Entry {
	n := r.count(3)
	first := r.uint()
	out, memory := make([]*pb.Entry, n), make([]raftEntry, n)
	for i := range n {
		t := pb.EntryType(r.byte())
		if t != pb.EntryNormal && t != pb.EntryConfChangeV2 {
			r.fail = true
			return nil
		}
		term := r.uint()
		out[i] = memory[i].set(t, first+uint64(i), term, r.bytes())
	}
	return out
}
