package files

import (
	"bytes"
	"errors"
	"io"

	"parley/engine/articles"
	"parley/gateway/protocol"
	"parley/internal/pixels"
)

// PictureLimit implements articles.Pictures.
func (s *Store) PictureLimit() (int64, *protocol.Error) {
	limit := min(s.Bytes, protocol.MaxPictureBytes)
	return limit, protocol.NewError(protocol.TooLarge).With("limit", limit).
		Say("A picture can have up to %.3g MB. Save it in a smaller size.", float64(limit)/(1<<20))
}

// PutPicture implements articles.Pictures.
func (s *Store) PutPicture(content []byte) (hash [32]byte, _ *protocol.Error) {
	limit, tooLarge := s.PictureLimit()
	if int64(len(content)) > limit {
		return hash, tooLarge
	}
	if err := checkPicture(content); err != nil {
		return hash, err
	}
	hash, _, err := s.Backend.Files().Put(articles.Base.ID, bytes.NewReader(content), limit)
	if err != nil {
		return hash, fault(err)
	}
	return hash, nil
}

func checkPicture(content []byte) *protocol.Error {
	refused := protocol.NewError(protocol.FileRefused)
	is, err := typeOf(bytes.NewReader(content), int64(len(content)))
	switch {
	case errors.Is(err, pixels.ErrTooLarge):
		return refused.Say("A picture can have up to %d megapixels.", pixels.Max/1_000_000)
	case err != nil:
		return fault(err)
	case is.damaged:
		return refused.Say("This picture is damaged.")
	case is.kind.Is("image/svg+xml"):
		return refused.Say("SVG is not accepted, because it can contain scripts. Save it as PNG.")
	case !inline[is.kind.String()]:
		return refused.Say("A picture must be a PNG, JPEG, GIF or WebP file.")
	}
	return nil
}

// OpenPicture implements articles.Pictures.
func (s *Store) OpenPicture(hash [32]byte) (io.ReadSeekCloser, string, *protocol.Error) {
	f, kind, err := s.open(articles.Base.ID, hash)
	if err != nil {
		return nil, "", err
	}
	return f, kind.String(), nil
}
