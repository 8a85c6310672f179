package articles

import (
	"context"

	"parley/engine/articles"
	"parley/gateway/protocol"
	"parley/service"
	"parley/service/htmlconv"
)

// maxPastedPictures is how many pictures one conversion stores.
const maxPastedPictures = 200

func convertLimit() (int64, *protocol.Error) { return htmlconv.MaxBytes, htmlTooLarge() }

func htmlTooLarge() *protocol.Error {
	return protocol.NewError(protocol.TooLarge).With("limit", htmlconv.MaxBytes).
		Say("This is too large or too deeply nested for an article. Paste it in parts.")
}

func (svc *Service) convertArticle(
	ctx context.Context, x *service.Exec, b *protocol.ConvertArticle,
) (*protocol.ConvertArticleOK, *protocol.Error) {
	ok := &protocol.ConvertArticleOK{}
	room := maxPastedPictures
	if x.Backend.ClusterVersion() < articles.HelpCentreSince {
		room = 0
	}
	picture := func(src string) string {
		if htmlconv.IsWebURL(src) {
			ok.Linked++
			return src
		}
		content, embedded := htmlconv.DecodeDataURL(src)
		if embedded && room > 0 {
			room--
			stored, err := svc.uploadPicture(ctx, x, &protocol.UploadArticlePicture{Content: content})
			if err == nil {
				return articles.PictureScheme + stored.Picture
			}
			if err.Code != protocol.FileRefused && err.Code != protocol.TooLarge {
				room = 0 // the store fails, and the text is still of use
			}
		}
		ok.LeftOut++
		return ""
	}
	converted, err := htmlconv.Convert(b.HTML, htmlconv.Options{Picture: picture})
	if err != nil {
		return nil, htmlTooLarge()
	}
	ok.Text = converted.Text
	for _, loss := range converted.Losses {
		ok.Losses = append(ok.Losses, protocol.ConversionLoss{
			Kind: string(loss.Kind), Count: loss.Count, Example: loss.Example,
		})
	}
	return ok, nil
}
