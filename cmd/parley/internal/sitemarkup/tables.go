package sitemarkup

import (
	"cmp"
	"html"
	"regexp"
	"strings"
)

var (
	tableRow  = regexp.MustCompile(`<tr\b.*?</tr>`)
	tableCell = regexp.MustCompile(`<t[dh]\b([^>]*)>.*?</t[dh]>`)
	// tableOptions matches the choices of a column. Its cells repeat the chosen ones.
	tableOptions = regexp.MustCompile(`<select\b.*?</select>`)
	fileLink     = regexp.MustCompile(`<a href="([^"]+)">([^<\s]*)</a>`)
)

// withoutHiddenColumns removes the columns that GitBook does not show, except the links of cards.
func withoutHiddenColumns(table string) string {
	table = tableOptions.ReplaceAllString(table, "")
	header := tableCell.FindAllStringSubmatch(tableRow.FindString(table), -1)
	return tableRow.ReplaceAllStringFunc(table, func(row string) string {
		column := -1
		return tableCell.ReplaceAllStringFunc(row, func(cell string) string {
			column++
			if column < len(header) && strings.Contains(header[column][1], "data-hidden") &&
				!strings.Contains(header[column][1], "data-card-target") {
				return ""
			}
			return cell
		})
	})
}

// withTitles replaces the file names that GitBook writes as the texts of links in a table.
func (c *converter) withTitles(table string) string {
	return fileLink.ReplaceAllStringFunc(table, func(link string) string {
		m := fileLink.FindStringSubmatch(link)
		if !strings.HasSuffix(strings.TrimSuffix(m[1], "/"), m[2]) {
			return link
		}
		return `<a href="` + m[1] + `">` + cmp.Or(html.EscapeString(c.Title(m[1])), m[2]) + "</a>"
	})
}
