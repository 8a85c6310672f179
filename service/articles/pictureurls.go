package articles

import (
	"context"
	"crypto/hmac"
	"fmt"
	"regexp"
	"time"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/art"
	"parley/gateway/protocol"
	"parley/service"
	"parley/service/backend"
)

// unsaved is in a URL in place of the article, for a preview or an earlier version.
const unsaved = "preview"

// tokenPeriod is how long the URL of an unpublished picture stays the same, so that browsers can
// cache it. It is valid until the end of the next period.
const tokenPeriod = time.Hour

var pictureName = regexp.MustCompile(`^[0-9a-f]{32}$`)

// PictureURLs returns a function that gives the URL of a picture for a reader of the article, or ""
// for a malformed name. An img element sends no credentials, so the URL has a token unless the
// article is published. An article without an id can show any picture, and is only for editors.
func PictureURLs(env *service.Env, a *art.Article, root string) func(name string) string {
	article, upTo := unsaved, art.Visibility_DRAFT
	if len(a.Id) > 0 {
		article, upTo = id.Format(id.Articles, id.FromBytes(a.Id)), a.Visibility
	}
	return func(name string) string {
		if !pictureName.MatchString(name) {
			return ""
		}
		path := picturePath(article, name)
		if upTo == art.Visibility_PUBLISHED {
			return root + path
		}
		token := pictureToken(backend.SecretKey(env.Backend), path, upTo, env.Now())
		return root + path + "?token=" + token
	}
}

func picturePath(article, name string) string { return "/pictures/" + article + "/" + name }

func pictureToken(k centre.SecretKey, path string, upTo art.Visibility, at time.Time) string {
	period := at.Truncate(tokenPeriod).Unix()
	return k.Derive("picture", fmt.Appendf(nil, "%s %d %d", path, upTo, period)).String()
}

// grantedBy returns up to which visibility a token lets its holder see a picture.
func (svc *Service) grantedBy(token, path string) art.Visibility {
	if token == "" {
		return art.Visibility_PUBLISHED
	}
	now := svc.Now()
	// The clock of the node that made the token may be a little ahead.
	times := []time.Time{now, now.Add(-tokenPeriod), now.Add(time.Minute)}
	for _, k := range backend.ValidSecretKeys(svc.Backend, now) {
		for _, at := range times {
			for _, upTo := range []art.Visibility{art.Visibility_INTERNAL, art.Visibility_DRAFT} {
				if hmac.Equal([]byte(token), []byte(pictureToken(k, path, upTo, at))) {
					return upTo
				}
			}
		}
	}
	return art.Visibility_PUBLISHED
}

// PictureAt returns the hash of the file for the parts of a URL from PictureURLs.
// Errors: not_found, also for a picture that the reader may not see, and those of the backend.
func (svc *Service) PictureAt(ctx context.Context, article, name, token string) ([32]byte, *protocol.Error) {
	get := &art.GetPicture{Name: name, UpTo: svc.grantedBy(token, picturePath(article, name))}
	if article != unsaved || get.UpTo != art.Visibility_DRAFT {
		i, err := id.Parse(id.Articles, article)
		if err != nil {
			return [32]byte{}, protocol.NewError(protocol.NotFound)
		}
		get.Article = i[:]
	}
	if get.UpTo != art.Visibility_PUBLISHED {
		return svc.pictureHash(ctx, get)
	}
	lookUp := func() ([32]byte, *protocol.Error) {
		// Other readers use the result, also if this one leaves.
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), pictureLookupTimeout)
		defer cancel()
		return svc.pictureHash(ctx, get)
	}
	picture := publicPicture{article: id.FromBytes(get.Article), name: name}
	return svc.publicPictureHash(picture, lookUp)
}
