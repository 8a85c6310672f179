package htmlconv

import (
	"cmp"
	"encoding/base64"
	"net/url"
	"regexp"
	"strings"

	"github.com/JohannesKaufmann/dom"
	"golang.org/x/net/html"
)

var (
	webURL     = regexp.MustCompile(`^(?i)https?://`)
	contactURL = regexp.MustCompile(`^(?i)(mailto|tel):`)
)

// IsWebURL reports whether an address is an absolute one of HTTP or HTTPS.
func IsWebURL(address string) bool { return webURL.MatchString(address) }

// IsExternal reports whether a link works wherever its article is shown.
func IsExternal(href string) bool { return IsWebURL(href) || contactURL.MatchString(href) }

// DecodeDataURL returns the content of a data: URL in Base64.
func DecodeDataURL(address string) (content []byte, ok bool) {
	header, data, _ := strings.Cut(address, ",")
	if !strings.HasPrefix(header, "data:") || !strings.HasSuffix(header, ";base64") {
		return nil, false
	}
	data, err := url.PathUnescape(strings.Join(strings.Fields(data), ""))
	if err != nil {
		return nil, false
	}
	content, err = base64.RawStdEncoding.DecodeString(strings.TrimRight(data, "="))
	return content, err == nil
}

func rewriteAddresses(root *html.Node, o Options, anchors Anchors, lost *losses) {
	for _, n := range elements(root, "iframe", "video", "audio") {
		linkToMedia(n, lost)
	}
	for _, n := range elements(root, "img") {
		// A page that loads its pictures late has a placeholder in src.
		src := rewrite(cmp.Or(attribute(n, "data-src"), attribute(n, "src")), o.Picture, IsWebURL)
		alt, generated := description(n)
		if src == "" && generated {
			dom.RemoveNode(n)
		} else if src == "" {
			dom.ReplaceNode(n, newText(alt))
		}
		n.Attr = []html.Attribute{{Key: "src", Val: src}, {Key: "alt", Val: alt}}
	}
	for _, n := range elements(root, "a") {
		original := withoutRedirect(attribute(n, "href"))
		href := linkTarget(original, o, anchors)
		if href == "" {
			if original != "" && original[0] != '#' && hasText(n) {
				lost.add(LostLink, n)
			}
			rename(n, "span")
			continue
		}
		joinLines(n)
		n.Attr = []html.Attribute{{Key: "href", Val: href}}
	}
}

// linkTarget returns the address to write for a link, or "".
func linkTarget(href string, o Options, anchors Anchors) string {
	fragment, local := strings.CutPrefix(href, "#")
	if !local {
		return rewrite(href, o.Link, IsExternal)
	}
	anchor := anchors.Find(fragment)
	if anchor == "" {
		return ""
	}
	return "#" + anchor
}

// rewrite passes an address through replace, or, if that is nil, through the filter keep.
func rewrite(address string, replace func(string) string, keep func(string) bool) string {
	if strings.HasPrefix(address, "//") {
		address = "https:" + address
	}
	switch {
	case address != "" && replace != nil:
		return replace(address)
	case keep(address):
		return address
	}
	return ""
}

// linkToMedia replaces an embedded player with a link.
func linkToMedia(n *html.Node, lost *losses) {
	src := attribute(n, "src")
	for _, source := range elements(n, "source") {
		src = cmp.Or(src, attribute(source, "src"))
	}
	if strings.HasPrefix(src, "data:") || strings.HasPrefix(src, "about:") {
		src = ""
	}
	if src == "" {
		lost.add(LostObject, n)
	}
	link := newElement("a")
	setAttribute(link, "href", src)
	link.AppendChild(newText(cmp.Or(attribute(n, "title"), src)))
	dom.ReplaceNode(n, link)
}

// withoutRedirect returns the target of the links that Google Docs writes into saved files.
func withoutRedirect(href string) string {
	query, found := strings.CutPrefix(href, "https://www.google.com/url?")
	if !found {
		return href
	}
	values, _ := url.ParseQuery(query) // it returns the valid ones
	return cmp.Or(values.Get("q"), href)
}
