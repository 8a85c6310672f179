package report

import "encoding/binary"

// varints reads unsigned varints.
type varints []byte

// next returns the next number. After a malformed one nothing is left.
func (v *varints) next() uint64 {
	data := *v
	if len(data) > 0 && data[0] < 0x80 {
		*v = data[1:]
		return uint64(data[0])
	}
	value, size := binary.Uvarint(data)
	if size <= 0 {
		*v = nil
		return 0
	}
	*v = data[size:]
	return value
}

// nextBytes returns as many bytes as the next number says.
func (v *varints) nextBytes() []byte {
	size := v.next()
	size = min(size, uint64(len(*v)))
	data := (*v)[:size]
	*v = (*v)[size:]
	return data
}
