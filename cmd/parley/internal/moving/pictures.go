package moving

import (
	"context"
	"crypto/sha256"
	"errors"
	"regexp"
	"strings"

	"parley/client"
	"parley/engine/articles"
	"parley/gateway/protocol"
	"parley/service/htmlconv"
)

// Picture is a picture of the articles that follow it.
type Picture struct {
	Name string `json:"name"` // in their texts
	Hash string `json:"hash"` // what Source.File takes, or a data: URL
}

// head writes the records before the conversations, and each picture before its first article.
func (x *exporter) head(ctx context.Context, records []Record) error {
	written := map[string]bool{}
	for _, r := range records {
		if a := r.anyArticle(); a != nil {
			if err := x.pictures(ctx, &a.Article, written); err != nil {
				return err
			}
		}
		if err := x.write(r); err != nil {
			return err
		}
	}
	return nil
}

func (x *exporter) pictures(ctx context.Context, a *protocol.Article, written map[string]bool) error {
	for _, name := range articles.PictureNames(a.Text) {
		if written[name] {
			continue
		}
		var ok protocol.ArticlePictureOK
		err := x.centre.call(ctx, "article_picture", protocol.OfPicture{Picture: name}, &ok)
		if e, refused := errors.AsType[*client.Error](err); refused && e.Code == protocol.NotFound {
			x.summary.problem("articles: %.60q: a picture is left out, because it is lost", a.Title)
			continue
		}
		if err != nil {
			return err
		}
		picture := &Picture{Name: name, Hash: hashOf(ok.Content)}
		if err := x.writeFile(picture.Hash, ok.Content); err != nil {
			return err
		}
		if err := x.write(Record{Picture: picture}); err != nil {
			return err
		}
		written[name] = true
		x.summary.count("pictures", "exported", 1)
	}
	return nil
}

// storePicture uploads a picture unless the centre has it, and returns its address for a text.
func (o *objects) storePicture(content []byte) (string, error) {
	name := articles.PictureName(sha256.Sum256(content))
	switch {
	case o.err != nil:
		return "", o.err
	case o.storedPictures[name]:
		return articles.PictureScheme + name, nil
	case len(content) > protocol.MaxPictureBytes:
		return "", errors.New("it has more than 10 MB")
	case !o.DryRun:
		body := protocol.UploadArticlePicture{Content: content}
		err := o.centre.call(o.ctx, "upload_article_picture", body, &protocol.OfPicture{})
		if why := refusedOrTooOld(err); why != "" {
			return "", errors.New(why)
		}
		if err != nil {
			o.err = err
			return "", err
		}
	}
	o.storedPictures[name] = true
	o.summary.count("pictures", protocol.ImportCreated, 1)
	return articles.PictureScheme + name, nil
}

// copyPicture is storePicture for a picture of the source.
func (o *objects) copyPicture(name string) (string, error) {
	hash, declared := o.pictures[name]
	switch {
	case o.storedPictures[name], o.DryRun && declared:
		return articles.PictureScheme + name, nil
	case !declared, o.err != nil:
		return "", ErrGone
	}
	if content, embedded := htmlconv.DecodeDataURL(hash); embedded {
		return o.storePicture(content)
	}
	content, err := o.source.File(o.ctx, hash)
	if err == nil {
		return o.storePicture(content)
	}
	if !errors.Is(err, ErrGone) {
		o.err = err
	}
	return "", err
}

// withPictures copies the pictures of an article, and returns its text with their addresses.
func (o *objects) withPictures(a *protocol.Article) string {
	text := a.Text
	for _, name := range articles.PictureNames(text) {
		old := articles.PictureScheme + name
		address, err := o.copyPicture(name)
		switch {
		case err == nil, o.err != nil:
		case htmlconv.IsWebURL(o.pictures[name]):
			address = linkTarget.Replace(o.pictures[name])
			o.summary.problem("articles: %.60q has a link in place of a picture: %v", a.Title, err)
		default:
			picture := regexp.MustCompile(`!\[((?:\\.|[^\]\\])*)\]\(` + old + `[^)]*\)`)
			text = picture.ReplaceAllString(text, "$1")
			o.summary.problem("articles: %.60q: a picture is left out: %v", a.Title, err)
		}
		text = strings.ReplaceAll(text, old, address)
	}
	return text
}

var linkTarget = strings.NewReplacer(" ", "%20", "(", "%28", ")", "%29")
