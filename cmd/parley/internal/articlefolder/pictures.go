package articlefolder

import (
	"errors"
	"net/http"
	"path"
	"slices"
	"strings"

	"parley/gateway/protocol"
	"parley/service/htmlconv"
)

func (c *conversion) picture(src string) string {
	if strings.HasSuffix(src, "#only-dark") || strings.HasSuffix(src, "#gh-dark-mode-only") {
		return "" // the page has the same picture for light screens
	}
	if htmlconv.IsWebURL(src) {
		c.problem("the picture %.100q is at another host, and becomes a link", src)
		return src
	}
	if c.addresses.Picture == nil {
		return ""
	}
	address, err := c.storePicture(src)
	if err != nil {
		c.problem("the picture %.100q is left out: %v", src, err)
	}
	return address
}

var pictureTypes = []string{"image/png", "image/jpeg", "image/gif", "image/webp"}

func (c *conversion) storePicture(src string) (_ string, err error) {
	content, embedded := htmlconv.DecodeDataURL(src)
	if !embedded {
		content, err = c.readPicture(src)
		if err != nil {
			return "", err
		}
	}
	// The centre checks this too, but a dry run does not ask it.
	if !slices.Contains(pictureTypes, http.DetectContentType(content)) {
		return "", errors.New("it is not a PNG, JPEG, GIF or WebP file")
	}
	return c.addresses.Picture(content)
}

// readPicture looks for a picture in the folder, and then among the public files of its site.
func (c *conversion) readPicture(src string) ([]byte, error) {
	files := c.candidates(src)
	for dir := c.file; dir != "."; { // any folder above the page may be the root of a site
		dir = path.Dir(dir)
		files = append(files, path.Join(dir, "public", pathOf(src)))
	}
	for _, file := range files {
		for _, ending := range []string{"", ".png", ".jpg", ".jpeg", ".webp"} { // Hugo needs none
			if c.folder.find(file+ending) != "" {
				return c.folder.read(file+ending, protocol.MaxPictureBytes)
			}
		}
	}
	site := c.folder.site
	address := strings.TrimPrefix(pathOf(src), "/")
	_, belowBase, _ := strings.Cut(address, "/") // a site may be served below a path
	for _, file := range []string{
		path.Join(site.folder, files[0]), address, path.Join("static", address),
		path.Join("assets", address), path.Join("website/static", address),
		path.Join("public", address), path.Join("static", belowBase),
	} {
		if site.isPublic(file) {
			return readFile(site.root, file, protocol.MaxPictureBytes)
		}
	}
	return c.folder.read(files[0], protocol.MaxPictureBytes)
}
