package receive

import (
	"net/mail"
	"net/url"
	"path"
	"regexp"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/jhillyerd/enmime/v2"
	"golang.org/x/text/encoding/htmlindex"
	xunicode "golang.org/x/text/encoding/unicode"
	"golang.org/x/text/language"
	"golang.org/x/text/unicode/norm"
)

var bareAddress = regexp.MustCompile(`[^\s<>"(),:;\\]+@[^\s<>"(),:;\\]+`)

// addresses reads a header with addresses; of one that breaks the rules, it returns what looks like an address.
func addresses(value string) []Address {
	if len(value) > 100_000 {
		value = value[:100_000]
	}
	if list, err := enmime.ParseAddressList(inUTF8(value)); err == nil {
		var all []Address
		for _, a := range list {
			all = append(all, Address{displayName(a.Name, a.Address), plainAddress(a.Address)})
		}
		return all
	}
	var all []Address
	for _, a := range bareAddress.FindAllString(value, 100) {
		all = append(all, Address{Address: plainAddress(a)})
	}
	if name, _, ok := strings.Cut(value, "<"); ok && len(all) == 1 && !strings.Contains(name, "@") { // a comma without quotation marks
		all[0].Name = displayName(strings.Trim(decoded(name), ` "`), all[0].Address)
	}
	return all
}

// plainAddress returns an address in lower case, and without the apostrophes that Outlook puts around it.
func plainAddress(address string) string {
	address = strings.ToLower(oneLine(address))
	if strings.HasSuffix(address, "'") {
		return strings.Trim(address, "'")
	}
	return address
}

var (
	namedAddress  = regexp.MustCompile(`^((?:"[^"]*"|[^"<])*)<\s*(` + bareAddress.String() + `)\s*>`)
	listedAddress = regexp.MustCompile(`@[^\s()]+\s*[,;]`)
)

// mailboxOf returns the first mailbox of a header. An address in the name before it, as in "ann@old.example <ann@new.example>", is none.
func mailboxOf(value string) Address {
	all := addresses(value)
	if len(all) > 1 {
		if m := namedAddress.FindStringSubmatch(Limit(value, 2000)); m != nil && !listedAddress.MatchString(m[1]) {
			return Address{displayName(strings.Trim(decoded(m[1]), ` "`), m[2]), plainAddress(m[2])}
		}
	}
	return first(all)
}

var (
	// surnameFirst is a name as directories write it: "Falk, Nora", "van der Berg, Jan Peter (Sales)".
	surnameFirst = regexp.MustCompile(`^((?:\p{Ll}+ )*[\pL\pM'’-]+((?: [\pL\pM'’-]+)*)), ?([\pL\pM'’-]+)((?: [\pL\pM'’.-]+){0,2})( [(\[].*)?$`)
	// notAGivenName follows the comma in the name of a company, or is a title.
	notAGivenName = regexp.MustCompile(`(?i)^(inc|ltd|llc|llp|plc|co|corp|gmbh|ag|kg|sa|sl|srl|bv|jr|sr|ii|iii|phd|md|mba|esq|cpa|support|sales|service|team|info)$`)
)

// displayName returns the name of a mailbox, with the given name first. "Nora Falk, Acme" has the same form as "García López, María", so
// several words count as a surname only if the address has the given name.
func displayName(name, address string) string {
	name = Limit(oneLine(name), maxName)
	m := surnameFirst.FindStringSubmatch(name)
	if m == nil || notAGivenName.MatchString(m[3]) {
		return name
	}
	local, _, _ := strings.Cut(strings.ToLower(address), "@")
	unaccented := strings.Map(func(r rune) rune {
		if unicode.IsMark(r) {
			return -1
		}
		return unicode.ToLower(r)
	}, norm.NFD.String(m[3]))
	if m[2] != "" && !strings.Contains(local, unaccented) {
		return name
	}
	return m[3] + m[4] + " " + m[1] + m[5]
}

// languageTag returns the first language of a header, or "" if it is none.
func languageTag(value string) string {
	value, _, _ = strings.Cut(value, ",")
	tag, err := language.Parse(strings.TrimSpace(value))
	if base, _, _ := tag.Raw(); err != nil || len(tag.String()) > 35 || base.String() == "und" {
		return ""
	}
	return tag.String()
}

func first(list []Address) Address {
	if len(list) == 0 {
		return Address{}
	}
	return list[0]
}

func sent(value string) time.Time {
	at, err := mail.ParseDate(value)
	if err != nil {
		return time.Time{}
	}
	return at.UTC()
}

func oneLine(text string) string { return strings.Join(strings.Fields(clean(text)), " ") }

// Limit cuts the text after n code points.
func Limit(text string, n int) string {
	if utf8.RuneCountInString(text) <= n {
		return text
	}
	return string([]rune(text)[:n])
}

// extendedName is a file name, or a piece of one, as RFC 2231 writes it. The first piece names the character set.
var extendedName = regexp.MustCompile(`(?i)name\*(?:\d+\*?)?="?(?:([\w-]+)'[\w-]*')?([^;"]*)`)

// nameOf returns the file name of a part. The parser drops extended names in other character sets than UTF-8.
func nameOf(p *enmime.Part) string {
	for _, header := range []string{"Content-Disposition", "Content-Type"} {
		pieces := extendedName.FindAllStringSubmatch(p.Header.Get(header), 20)
		if len(pieces) == 0 {
			continue
		}
		charset, err := htmlindex.Get(pieces[0][1])
		if err != nil || charset == xunicode.UTF8 {
			break
		}
		var name strings.Builder
		for _, piece := range pieces {
			plain, err := url.PathUnescape(piece[2])
			if err != nil {
				plain = piece[2]
			}
			name.WriteString(plain)
		}
		if text, err := charset.NewDecoder().String(name.String()); err == nil {
			return text
		}
	}
	return p.FileName
}

// fileName returns the name without folders, or one that fits the type.
func fileName(name, kind string) string {
	name = path.Base(strings.ReplaceAll(oneLine(name), `\`, "/"))
	if name != "." && name != "/" && name != ".." {
		return Limit(name, 255)
	}
	if ext, ok := extensions[kind]; ok {
		return "file" + ext
	}
	return "file"
}

// extensions of the parts that often have no name. The tables of package mime differ between machines.
var extensions = map[string]string{
	"image/jpeg": ".jpg", "image/png": ".png", "image/gif": ".gif", "image/webp": ".webp", "image/heic": ".heic", "application/pdf": ".pdf",
	"text/calendar": ".ics", "text/plain": ".txt", "text/html": ".html", "text/vcard": ".vcf", "text/x-vcard": ".vcf", "message/rfc822": ".eml",
	"audio/mpeg": ".mp3", "audio/mp4": ".m4a", "video/mp4": ".mp4", "application/zip": ".zip",
	"image/jpg": ".jpg", "image/tiff": ".tif", "image/bmp": ".bmp", "audio/wav": ".wav", "audio/x-wav": ".wav", "audio/ogg": ".ogg", "video/quicktime": ".mov",
	"text/csv": ".csv", "text/xml": ".xml", "application/xml": ".xml", "application/json": ".json", "application/rtf": ".rtf",
	"application/msword": ".doc", "application/vnd.ms-excel": ".xls", "application/vnd.ms-outlook": ".msg",
	"application/vnd.openxmlformats-officedocument.wordprocessingml.document":   ".docx",
	"application/vnd.openxmlformats-officedocument.spreadsheetml.sheet":         ".xlsx",
	"application/vnd.openxmlformats-officedocument.presentationml.presentation": ".pptx",
}
