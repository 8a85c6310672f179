package articles

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"regexp"
	"slices"
	"strings"
	"time"

	"parley/engine/entity"
	"parley/engine/id"
	"parley/engine/msg/art"
)

const (
	// PictureScheme precedes the name of a stored picture in a text.
	PictureScheme = "picture:"
	// UnusedPictureLife is how long an upload waits for an article. The hour that an attachment
	// waits for its message would be too short to write one.
	UnusedPictureLife = 7 * 24 * time.Hour

	maxUnusedPictures = 5000
	rowPicture        = "i"
)

// The refusals about pictures.
var (
	ErrPictureUnknown  = entity.Refuse("picture_unknown", "a picture of the text is not stored")
	ErrTooManyPictures = entity.Refuse("too_many_pictures", "too many pictures are in no article")
)

// pictureLink decides which pictures an event keeps, so it must not change. It also matches the
// longer hash of an attachment, which is then refused.
var pictureLink = regexp.MustCompile(PictureScheme + `([0-9a-f]{32,})`)

// PictureName returns the name of the picture with a SHA-256. It is the same in every centre.
func PictureName(hash [sha256.Size]byte) string { return pictureID(hash[:]).String() }

// PictureNames returns the names of the stored pictures in a text, sorted and each once.
func PictureNames(text string) []string {
	var names []string
	for _, match := range pictureLink.FindAllStringSubmatch(text, -1) {
		names = append(names, match[1])
	}
	slices.Sort(names)
	return slices.Compact(names)
}

func pictureID(hash []byte) (i id.ID) {
	copy(i[:], hash)
	return i
}

// pictures lists the files of the knowledge base. One that a saved text has named is never
// removed, because each version of an article can be restored.
type pictures struct {
	all    map[id.ID]*art.Picture
	unused map[id.ID]*art.Picture // those of all that expire
}

func (p *pictures) get(i id.ID) *art.Picture { return p.all[i] }

func (p *pictures) put(i id.ID, picture *art.Picture) {
	if p.all == nil {
		p.all = map[id.ID]*art.Picture{}
		p.unused = map[id.ID]*art.Picture{}
	}
	p.all[i] = picture
	delete(p.unused, i)
	if picture.Expires != 0 {
		p.unused[i] = picture
	}
}

// named returns the picture with a name, or nil.
func (p *pictures) named(name string) *art.Picture {
	raw, err := hex.DecodeString(name)
	if err != nil || len(raw) != len(id.ID{}) {
		return nil
	}
	return p.all[id.FromBytes(raw)]
}

// hasPictures reports whether all pictures of a text are stored.
func (s *State) hasPictures(text string) bool {
	unknown := func(name string) bool { return s.pictures.named(name) == nil }
	return !slices.ContainsFunc(PictureNames(text), unknown)
}

func (s *State) addPicture(c *art.AddPicture, env *entity.Env) (entity.Outcome, error) {
	old := s.pictures.get(pictureID(c.Hash))
	switch {
	case env.ClusterVersion < HelpCentreSince:
		return entity.Outcome{}, entity.ErrClusterVersion
	case len(c.Hash) != sha256.Size, old != nil && !bytes.Equal(old.Hash, c.Hash):
		return entity.Outcome{}, entity.Invalid("content")
	case old != nil && old.Expires == 0:
		return entity.Outcome{}, nil
	case old == nil && len(s.pictures.unused) >= maxUnusedPictures:
		return entity.Outcome{}, ErrTooManyPictures
	}
	added := &art.Picture{Hash: c.Hash, Expires: env.Now.Add(UnusedPictureLife).UnixMilli()}
	return emit(&art.Event{Body: &art.Event_PictureAdded{PictureAdded: added}}), nil
}

func (s *State) getPicture(c *art.GetPicture) (entity.Outcome, error) {
	p := s.pictures.named(c.Name)
	if p == nil {
		return entity.Outcome{}, entity.ErrUnknownEntity
	}
	if len(c.Article) > 0 {
		a := s.all[id.FromBytes(c.Article)]
		if a == nil || a.Visibility > c.UpTo || !strings.Contains(a.Text, PictureScheme+c.Name) {
			return entity.Outcome{}, entity.ErrUnknownEntity
		}
	}
	return entity.Outcome{Reply: &art.Reply{Picture: p}}, nil
}

// Wake returns when the next unused picture expires.
func (s *State) Wake() time.Time {
	var first time.Time
	for _, p := range s.pictures.unused {
		at := time.UnixMilli(p.Expires).UTC()
		if first.IsZero() || at.Before(first) {
			first = at
		}
	}
	return first
}

func (s *State) expirePictures(env *entity.Env) entity.Outcome {
	expired := &art.PicturesExpired{}
	for _, p := range s.pictures.unused {
		if p.Expires <= env.Now.UnixMilli() {
			expired.Hashes = append(expired.Hashes, p.Hash)
		}
	}
	if len(expired.Hashes) == 0 {
		return entity.Outcome{}
	}
	slices.SortFunc(expired.Hashes, bytes.Compare)
	return emit(&art.Event{Body: &art.Event_PicturesExpired{PicturesExpired: expired}})
}

func (s *State) evolvePictures(e *art.Event) {
	switch body := e.Body.(type) {
	case *art.Event_PictureAdded:
		s.putPicture(body.PictureAdded)
	case *art.Event_ArticlePut:
		for _, name := range PictureNames(body.ArticlePut.Article.Text) {
			if p := s.pictures.named(name); p.GetExpires() != 0 {
				s.putPicture(&art.Picture{Hash: p.Hash})
			}
		}
	case *art.Event_PicturesExpired:
		for _, hash := range body.PicturesExpired.Hashes {
			i := pictureID(hash)
			delete(s.pictures.all, i)
			delete(s.pictures.unused, i)
			s.Touch(rowPicture, i)
		}
	}
}

func (s *State) putPicture(p *art.Picture) {
	s.pictures.put(pictureID(p.Hash), p)
	s.Touch(rowPicture, pictureID(p.Hash))
}
