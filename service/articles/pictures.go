package articles

import (
	"context"
	"encoding/base64"
	"io"
	"time"

	"parley/engine/articles"
	"parley/engine/msg/art"
	"parley/gateway/protocol"
	"parley/service"
)

const (
	uploadWithin = 5 * time.Minute // includes the time to send the body
	jsonRoom     = 512 << 10       // bytes beside the Base64, in which some programs escape "/"
)

// Pictures stores the files of the knowledge base. It is implemented by gateway/files.
type Pictures interface {
	// PictureLimit returns the size of the largest picture, and the error for a larger one.
	PictureLimit() (int64, *protocol.Error)
	// PutPicture stores a picture. Errors: too_large, file_refused, and those of the store.
	PutPicture(content []byte) (hash [32]byte, _ *protocol.Error)
	// OpenPicture opens a picture. Errors: not_found, files_unavailable.
	OpenPicture(hash [32]byte) (_ io.ReadSeekCloser, mediaType string, _ *protocol.Error)
}

func (svc *Service) uploadLimit() (int64, *protocol.Error) {
	limit, tooLarge := svc.Pictures.PictureLimit()
	return int64(base64.StdEncoding.EncodedLen(int(limit))) + jsonRoom, tooLarge
}

// uploadPicture needs no idempotency key, because the content gives the name.
func (svc *Service) uploadPicture(
	ctx context.Context, x *service.Exec, b *protocol.UploadArticlePicture,
) (*protocol.OfPicture, *protocol.Error) {
	hash, err := svc.Pictures.PutPicture(b.Content)
	if err != nil {
		return nil, err
	}
	add := &art.Command_AddPicture{AddPicture: &art.AddPicture{Hash: hash[:]}}
	if _, err := x.Wait(ctx, articles.Base, &art.Command{Body: add}); err != nil {
		return nil, err
	}
	return &protocol.OfPicture{Picture: articles.PictureName(hash)}, nil
}

func (svc *Service) readPicture(
	ctx context.Context, _ *service.Exec, b *protocol.OfPicture,
) (*service.Download, *protocol.Error) {
	hash, failed := svc.pictureHash(ctx, &art.GetPicture{Name: b.Picture})
	if failed != nil {
		return nil, failed
	}
	f, mediaType, failed := svc.Pictures.OpenPicture(hash)
	if failed != nil {
		return nil, failed
	}
	defer f.Close()
	content, err := io.ReadAll(f)
	if err != nil {
		return nil, service.Fault(err)
	}
	ok := &protocol.ArticlePictureOK{Content: content, Type: mediaType}
	return &service.Download{Name: b.Picture + ".json", Data: ok}, nil
}

func (svc *Service) pictureHash(ctx context.Context, get *art.GetPicture) ([32]byte, *protocol.Error) {
	if !pictureName.MatchString(get.Name) || svc.Backend.ClusterVersion() < articles.HelpCentreSince {
		return [32]byte{}, protocol.NewError(protocol.NotFound)
	}
	command := &art.Command{Body: &art.Command_GetPicture{GetPicture: get}}
	reply, err := service.AskArticles(ctx, svc.Backend, command)
	if err != nil {
		return [32]byte{}, err
	}
	return [32]byte(reply.Picture.Hash), nil
}
