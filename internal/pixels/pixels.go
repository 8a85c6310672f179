// Package pixels reads the dimensions of a picture from its header. A browser needs four bytes for
// each pixel, however small the file is.
package pixels

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"errors"
	"image"
	_ "image/jpeg" // for image.DecodeConfig
	_ "image/png"  // for image.DecodeConfig
	"io"

	_ "golang.org/x/image/webp" // for image.DecodeConfig
)

// Max is the most pixels that a picture may have.
const Max = 40_000_000

// The errors of Size.
var (
	ErrTooLarge = errors.New("pixels: too many pixels")
	ErrHeader   = errors.New("pixels: unknown or damaged header")
)

// Size returns the dimensions of a PNG, JPEG, GIF or WebP file. It only checks those of an AVIF
// file and returns zeros, because such a file has several and may be rotated.
//
// Errors: ErrTooLarge, ErrHeader.
func Size(file io.Reader) (width, height int, err error) {
	r := bufio.NewReader(file)
	head, _ := r.Peek(r.Size()) // a shorter file is an error here
	switch {
	case bytes.HasPrefix(head, []byte("GIF8")):
		width, height = gifSize(r)
	case len(head) > 8 && string(head[4:8]) == "ftyp":
		return 0, 0, checkAVIF(head)
	default:
		config, _, err := image.DecodeConfig(r)
		if err != nil {
			return 0, 0, ErrHeader
		}
		width, height = config.Width, config.Height
	}
	switch area := int64(width) * int64(height); {
	case area == 0:
		return 0, 0, ErrHeader
	case area > Max:
		return 0, 0, ErrTooLarge
	}
	return width, height, nil
}

// gifSize returns the size of a GIF's screen, which browsers enlarge to fit the first frame.
// image/gif reports only the screen. It returns zeros for a damaged header.
func gifSize(r *bufio.Reader) (width, height int) {
	const extension, frame, trailer = '!', ',', ';'
	var screen struct {
		Signature     [6]byte
		Width, Height uint16
		Flags         uint8
		_             [2]byte
	}
	if binary.Read(r, binary.LittleEndian, &screen) != nil {
		return 0, 0
	}
	width, height = int(screen.Width), int(screen.Height)
	// At the end of the file, Discard does nothing and ReadByte returns 0.
	if screen.Flags&0x80 != 0 {
		_, _ = r.Discard(3 << (screen.Flags&7 + 1)) // the colour table
	}
	for {
		switch kind, _ := r.ReadByte(); kind {
		case extension:
			for n := byte(1); n > 0; n, _ = r.ReadByte() { // the label, then blocks after their lengths
				_, _ = r.Discard(int(n))
			}
		case frame:
			var f struct{ Left, Top, Width, Height uint16 }
			if binary.Read(r, binary.LittleEndian, &f) != nil {
				return 0, 0
			}
			return max(width, int(f.Left)+int(f.Width)), max(height, int(f.Top)+int(f.Height))
		case trailer:
			return width, height
		default:
			return 0, 0
		}
	}
}

// checkAVIF checks each "image spatial extents" box at the beginning of a file.
func checkAVIF(head []byte) error {
	err := ErrHeader
	for {
		_, box, found := bytes.Cut(head, []byte("\x00\x00\x00\x14ispe\x00\x00\x00\x00"))
		if !found || len(box) < 8 {
			return err
		}
		width, height := binary.BigEndian.Uint32(box), binary.BigEndian.Uint32(box[4:])
		if uint64(width)*uint64(height) > Max {
			return ErrTooLarge
		}
		head, err = box, nil
	}
}
