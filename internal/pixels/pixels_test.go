package pixels_test

import (
	"errors"
	"image"
	"image/gif"
	"strings"
	"testing"

	"parley/internal/pixels"
)

func TestSize(t *testing.T) {
	const (
		webp      = "RIFF\x40\x00\x00\x00WEBP"
		lossless  = webp + "VP8L\x05\x00\x00\x00\x2f"
		lossy     = webp + "VP8 \x0a\x00\x00\x00\x00\x00\x00\x9d\x01\x2a"
		extended  = webp + "VP8X\x0a\x00\x00\x00\x02\x00\x00\x00"
		gifScreen = "GIF89a\x01\x00\x01\x00\x00\x00\x00" + "!\xfe\x02,;\x00"
		avif      = "\x00\x00\x00\x10ftypavif\x00\x00\x00\x00"
		extents   = "\x00\x00\x00\x14ispe\x00\x00\x00\x00"
		small     = extents + "\x00\x00\x00\x03\x00\x00\x00\x02"
	)
	var encoded strings.Builder
	if err := gif.Encode(&encoded, image.NewGray(image.Rect(0, 0, 3, 2)), nil); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		name, file    string
		width, height int
		want          error
	}{
		{"WebP", lossless + "\x02\x40\x00\x00", 3, 2, nil},
		{"lossless WebP of 268 megapixels", lossless + "\xff\xff\xff\x0f", 0, 0, pixels.ErrTooLarge},
		{"lossy WebP of 268 megapixels", lossy + "\xff\x3f\xff\x3f", 0, 0, pixels.ErrTooLarge},
		{"animated WebP of 268 megapixels", extended + "\xff\x3f\x00\xff\x3f\x00", 0, 0, pixels.ErrTooLarge},
		{"damaged WebP", webp + "VP8L", 0, 0, pixels.ErrHeader},
		{"GIF", encoded.String(), 3, 2, nil},
		{"GIF with a larger frame", gifScreen + ",\x00\x00\x00\x00\x00\x40\x00\x40", 0, 0, pixels.ErrTooLarge},
		{"GIF that ends early", gifScreen[:16], 0, 0, pixels.ErrHeader},
		{"AVIF", avif + small, 0, 0, nil},
		{"large AVIF", avif + small + extents + "\x00\x00\x40\x00\x00\x00\x40\x00", 0, 0, pixels.ErrTooLarge},
		{"AVIF without a size", avif, 0, 0, pixels.ErrHeader},
	} {
		width, height, err := pixels.Size(strings.NewReader(c.file))
		if width != c.width || height != c.height || !errors.Is(err, c.want) {
			t.Errorf("%s: %d by %d, %v", c.name, width, height, err)
		}
	}
}
