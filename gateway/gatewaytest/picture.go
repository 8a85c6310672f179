package gatewaytest

import (
	"bytes"
	"image"
	"image/png"
)

// Picture returns a PNG file with a width in pixels.
func Picture(width int) []byte {
	var b bytes.Buffer
	if err := png.Encode(&b, image.NewGray(image.Rect(0, 0, width, 1))); err != nil {
		panic(err)
	}
	return b.Bytes()
}
