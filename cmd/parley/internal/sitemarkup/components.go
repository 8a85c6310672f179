package sitemarkup

import (
	"cmp"
	"html"
	"path"
	"regexp"
	"strconv"
	"strings"
)

// component is a kind of tag that generators and their common themes have.
type component struct {
	names      string
	attributes string // those that it reads; the others must be in looks
	convert    func(*converter, tag)
}

// looks are the attributes that change only how a component looks.
const looks = `class classname style type color icon emoji context level open id width height size
	align target rel loading lang language default groupid querystring defaultvalue defaultindex
	selected persist right overflow linenumbers fullwidth expandable cols ratio format tags lazy
	autoplay start end border block disabled expanded`

var components []component

func init() { // as for rules
	components = []component{
		{noteKinds + " alert notice callout admonition pageinfo", "title", (*converter).note},
		{"tabs tabpane", "items values text name langequalsheader", (*converter).tabs},
		{"tab tabitem", "title label header name tabname value text codelang", (*converter).tab},
		{"details expand collapse accordion code update table", "title summary date caption closed",
			(*converter).group},
		{"stepper steps columns column cards cardpane updates content-ref rawhtml", "url",
			(*converter).group},
		{"step", "title", (*converter).step},
		{"card", "title header subtitle link href tag tagtype tagcolor", (*converter).card},
		{"figure img image imgproc themedimage", "src img sources alt title caption link",
			(*converter).picture},
		{"embed file page-ref youtube liteyoutubeembed vimeo", "url src page title caption",
			(*converter).embed},
		{"button link", "to href relref", (*converter).button},
		// The help centre has navigation of its own.
		{"toc tocinline doccardlist children", "toc items depth description sort maxheadinglevel",
			func(*converter, tag) {}},
	}
}

// component converts a tag, and reports whether it is known with all its attributes.
func (c *converter) component(t tag) bool {
	for _, known := range components {
		if !isOneOf(t.name, known.names) {
			continue
		}
		for name, value := range t.attributes {
			needed := t.computed[name] && !isOneOf(name, looks+" values items toc")
			if needed || !isOneOf(name, known.attributes+" "+looks) || hidesContent(name, value) {
				return false
			}
		}
		switch {
		case t.closing && isOneOf(t.name, "button link"):
			c.write("</a>")
		case t.closing:
			c.close(t.name)
		case len(c.blocks) >= maxDepth || isOneOf("hidden", strings.Join(t.arguments, " ")):
			return false
		default:
			known.convert(c, t)
		}
		return true
	}
	return false
}

func hidesContent(attribute, value string) bool {
	return isOneOf(attribute, "class classname") && isOneOf("hidden", value)
}

// openTag opens the block of a tag, and writes its title.
func (c *converter) openTag(t tag, b *block, title string) {
	b.name, b.opening, b.unread = t.name, t.text, c.unread
	b.apart, b.needsEnd = true, true
	c.open(b)
	c.title(title)
	if t.empty {
		c.close(t.name)
	}
}

func (c *converter) note(t tag) {
	kind := strings.ToLower(cmp.Or(t.get("type style color context level 0"), t.name))
	title := t.get("title")
	for _, argument := range t.arguments {
		if !isOneOf(strings.ToLower(argument), noteKinds+" primary true false") {
			title = strings.TrimSpace(title + " " + argument)
		}
	}
	// These kinds are often only a colour, which an article lacks.
	if isOneOf(kind, "warning caution danger important") || kind == t.name && kind != "hint" {
		if isOneOf(kind, noteKinds) {
			title = cmp.Or(title, capitalize(kind))
		}
	}
	c.openTag(t, &block{margin: "> "}, title)
}

func (c *converter) group(t tag) {
	title := t.get("title summary date caption")
	if isOneOf(t.name, "details expand collapse accordion") && t.text[0] == '{' {
		title = cmp.Or(title, t.get("0"))
	}
	c.openTag(t, &block{}, title)
}

var tabLabel = regexp.MustCompile(`\blabel['"]?: *(?:'([^']*)'|"([^"]*)")`)

func (c *converter) tabs(t tag) {
	b := &block{codeTabs: t.name == "tabpane" && t.get("text") != "true"}
	if t.get("items") != "" {
		b.titles = strings.Split(strings.Trim(t.get("items"), "{[]}"), ",")
	}
	for _, m := range tabLabel.FindAllStringSubmatch(t.get("values"), -1) {
		b.titles = append(b.titles, m[1]+m[2])
	}
	c.openTag(t, b, "")
}

func (c *converter) tab(t tag) {
	tabs := c.parent()
	title := t.get("title label header name tabname")
	if tabs.children < len(tabs.titles) {
		title = cmp.Or(title, strings.Trim(tabs.titles[tabs.children], ` "'`))
	}
	tabs.children++
	title = cmp.Or(title, t.get("value 0"))
	if tabs.codeTabs && t.get("text") != "true" && !t.empty || t.get("codelang") != "" {
		c.title(title)
		c.codeUpToEnd(t, t.get("lang codelang"))
		return
	}
	c.openTag(t, &block{}, title)
}

func (c *converter) step(t tag) {
	steps := c.parent()
	steps.children++
	c.openTag(t, listItem(strconv.Itoa(steps.children)+"."), t.get("title"))
}

func (c *converter) card(t tag) {
	title := t.get("title header")
	if t.get("link href") != "" {
		title = "[" + title + "](<" + t.get("link href") + ">)"
	}
	c.close(t.name) // Hextra's cards have no closing tag
	c.openTag(t, &block{}, title)
	c.convertText(t.get("subtitle") + " " + t.get("tag"))
	c.parent().needsEnd = false
}

func (c *converter) picture(t tag) {
	src := t.get("src img sources 0")
	if src == "" {
		c.keep(t.text)
		return
	}
	picture := `<img src="` + c.value(src) + `" alt="` + c.value(t.get("alt")) + `">`
	if t.get("link") != "" {
		picture = `<a href="` + c.value(t.get("link")) + `">` + picture + "</a>"
	}
	c.writeTag(picture)
	if caption := strings.TrimSpace(t.get("title") + " " + t.get("caption")); caption != "" {
		c.endParagraph()
		c.convertText(caption)
		c.endParagraph()
	}
}

// embed writes a link in place of a video, a page or a file.
func (c *converter) embed(t tag) {
	href := t.get("url src page id 0")
	text := href
	switch t.name {
	case "youtube", "liteyoutubeembed":
		href = "https://www.youtube.com/watch?v=" + href
		text = href
	case "vimeo":
		href = "https://vimeo.com/" + href
		text = href
	case "file", "page-ref":
		text = cmp.Or(c.Title(href), path.Base(href))
	}
	c.endParagraph()
	c.writeTag(`<a href="` + c.value(href) + `">` + escape(cmp.Or(t.get("title caption"), text)))
	c.write("</a>")
	c.endParagraph()
}

func (c *converter) button(t tag) {
	if t.empty || len(t.arguments) > 0 {
		c.keep(t.text)
		return
	}
	c.writeTag(`<a href="` + c.value(t.get("to href relref")) + `">`)
}

// value returns an attribute for HTML. Entities stay, because the source may be HTML too.
func (c *converter) value(text string) string {
	text = oneLine(c.address(text))
	return strings.ReplaceAll(html.EscapeString(text), "&amp;", "&")
}
