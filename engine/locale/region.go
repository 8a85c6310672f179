package locale

import "golang.org/x/text/language"

// OtherRegion reports whether a tag names a region that is not the reader's.
// A reader without a region has the most likely one: DE for de.
func OtherRegion(tag, reader string) bool {
	parsed, _ := parse(tag)
	region, confidence := parsed.Region()
	if confidence != language.Exact {
		return false
	}
	parsed, _ = parse(reader)
	own, _ := parsed.Region()
	return !region.Contains(own)
}
