package receive

import "bytes"

// Tags of ASN.1, and the content types of RFC 5652 as they are encoded.
const (
	tagOctets      = 0x04
	tagOID         = 0x06
	tagExplicit    = 0xa0
	tagConstructed = 0x20

	oidData   = "\x2a\x86\x48\x86\xf7\x0d\x01\x07\x01"
	oidSigned = "\x2a\x86\x48\x86\xf7\x0d\x01\x07\x02"
)

// signedContent returns the MIME entity in a message that S/MIME has signed in one piece, or nil if it is encrypted or damaged. The signature is
// not checked. Mail programs write BER, which encoding/asn1 refuses, and the libraries that read it recurse as deeply as the sender wants. So this
// function reads the elements one after the other, whatever their depth.
func signedContent(ber []byte) []byte {
	var content []byte
	signed, inside := false, false
	for len(ber) >= 2 {
		tag, size := ber[0], int64(ber[1])
		ber = ber[2:]
		if size >= 0x80 {
			n := int(size - 0x80)
			if n > min(4, len(ber)) {
				break
			}
			size = 0
			for _, b := range ber[:n] {
				size = size<<8 | int64(b)
			}
			ber = ber[n:]
		}
		if inside && tag != tagExplicit && tag&^tagConstructed != tagOctets {
			break
		}
		if tag&tagConstructed != 0 {
			continue // its elements follow
		}
		if size > int64(len(ber)) {
			return nil
		}
		value := ber[:size]
		ber = ber[size:]
		switch {
		case inside:
			content = append(content, value...)
		case !signed && (tag != tagOID || !bytes.Equal(value, []byte(oidSigned))):
			return nil
		default:
			signed, inside = true, tag == tagOID && bytes.Equal(value, []byte(oidData))
		}
	}
	return content
}
