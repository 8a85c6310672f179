package cloudapi

import (
	"bytes"
	"context"
	"encoding/json"
	"mime/multipart"
	"net/http"
	"net/textproto"
	"net/url"
	"path"
	"strings"
)

// Limits of files, in bytes.
const (
	maxImage    = 5 << 20
	maxAudio    = 16 << 20 // and video
	maxDocument = 100 << 20
)

// File is a file to send.
type File struct {
	Name string
	Type string // media type; empty: unknown
	Data []byte
}

// kind returns the type of the message that carries the file, and the media type of its upload. A file that WhatsApp cannot show or play,
// or that is too large for that, is a document. The media type is empty if Meta refuses the format.
func (f File) kind() (kind, mediaType string) {
	mediaType, _, _ = strings.Cut(f.Type, ";")
	if mediaType == "audio/x-m4a" {
		mediaType = "audio/mp4"
	}
	var limit int
	switch mediaType {
	case "image/jpeg", "image/png":
		kind, limit = "image", maxImage
	case "video/mp4", "video/3gpp":
		kind, limit = "video", maxAudio
	case "audio/aac", "audio/amr", "audio/mpeg", "audio/mp4", "audio/ogg":
		kind, limit = "audio", maxAudio
	case "image/webp": // WhatsApp shows it only as a sticker
		return "document", mediaType
	}
	switch {
	case kind != "" && len(f.Data) <= limit:
		return kind, mediaType
	case kind != "":
		return "document", mediaType
	}
	return "document", documentTypes[strings.ToLower(path.Ext(f.Name))]
}

// documentTypes are the formats that Meta takes as documents.
var documentTypes = map[string]string{
	".pdf": "application/pdf", ".txt": "text/plain", ".csv": "text/plain",
	".doc": "application/msword", ".xls": "application/vnd.ms-excel", ".ppt": "application/vnd.ms-powerpoint",
	".docx": "application/vnd.openxmlformats-officedocument.wordprocessingml.document",
	".xlsx": "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
	".pptx": "application/vnd.openxmlformats-officedocument.presentationml.presentation",
}

// Upload stores a file at Meta, and returns the content of a message that shows it.
func (c *Client) Upload(ctx context.Context, f File) (Content, error) {
	if len(f.Data) > maxDocument {
		return Content{}, failed("The file is larger than WhatsApp's limit of %d MB.", maxDocument>>20)
	}
	kind, mediaType := f.kind()
	if mediaType == "" {
		return Content{}, failed("WhatsApp does not take files of this type.")
	}
	body := bytes.NewBuffer(make([]byte, 0, len(f.Data)+1024))
	form := multipart.NewWriter(body) // writing to a buffer cannot fail
	_ = form.WriteField("messaging_product", "whatsapp")
	_ = form.WriteField("type", mediaType)
	part, _ := form.CreatePart(textproto.MIMEHeader{"Content-Disposition": {multipart.FileContentDisposition("file", f.Name)}, "Content-Type": {mediaType}})
	_, _ = part.Write(f.Data)
	_ = form.Close()

	var stored struct{ ID string }
	err := c.call(ctx, http.MethodPost, c.PhoneNumberID+"/media", form.FormDataContentType(), body.Bytes(), &stored)
	if err == nil && stored.ID == "" {
		err = errNotGraph
	}
	media := object{"id": stored.ID}
	if kind == "document" {
		media["filename"] = f.Name
	}
	return Content{kind, media}, repeatable(err)
}

// Download returns the file of an incoming message, if it has at most limit bytes. Meta keeps it for seven days.
func (c *Client) Download(ctx context.Context, mediaID string, limit int64) ([]byte, error) {
	data, err := c.download(ctx, mediaID, limit)
	if err == errAddressExpired {
		return c.download(ctx, mediaID, limit)
	}
	return data, err
}

// download asks for a new address of a file, and fetches it.
func (c *Client) download(ctx context.Context, mediaID string, limit int64) ([]byte, error) {
	var found struct {
		URL  string      // valid for five minutes
		Size json.Number `json:"file_size"` // a string in Meta's description, and a number in its answers
	}
	if err := c.get(ctx, url.PathEscape(mediaID)+"?phone_number_id="+c.PhoneNumberID, &found); err != nil {
		return nil, untilTokenWorks(err)
	}
	if size, _ := found.Size.Int64(); size > limit {
		return nil, errTooLarge
	}
	if !mayGetToken(c.URL, found.URL) {
		return nil, failed("The file is on a server that is not WhatsApp's.")
	}
	data, err := c.do(ctx, http.MethodGet, found.URL, "", nil, limit)
	switch {
	case err == errAnswerTooLarge:
		return nil, errTooLarge
	case err != nil && err.status/100 == 4 && err.Outcome == Failed:
		return nil, errAddressExpired
	}
	return data, untilTokenWorks(repeatable(err))
}

var (
	errTooLarge       = failed("The file is larger than the limit for attachments.")
	errAddressExpired = &Error{Outcome: Retry, Reason: "WhatsApp's address of the file has expired, or does not work."}
)

// mayGetToken reports whether the access token may be sent to the URL of a file: it is on the Graph API's server, or on Meta's for media.
func mayGetToken(graphURL, fileURL string) bool {
	graph, err := url.Parse(graphURL)
	if err != nil {
		return false
	}
	file, err := url.Parse(fileURL)
	if err != nil {
		return false
	}
	return file.Scheme == graph.Scheme && file.Host == graph.Host || file.Scheme == "https" && file.Host == "lookaside.fbsbx.com"
}
