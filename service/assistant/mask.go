package assistant

import (
	"encoding/json"
	"regexp"
	"strings"

	"parley/engine/redact"
)

// jsonString matches a string, or one that was cut, perhaps within an escape. Its groups are the
// content and the end.
var jsonString = regexp.MustCompile(`"((?:[^"\\]|\\.)*?)("|(?:\\(?:u[[:xdigit:]]{0,3})?)?$)`)

// MaskData masks arguments or a result, which may be JSON or its beginning. A string is masked as it
// reads, because an escape such as \n would hide the number after it. It keeps only the escapes that
// JSON needs, so that people, the search and small models can read it. The masker may be nil.
func MaskData(masker *redact.Masker, data string) string {
	return masker.Mask(jsonString.ReplaceAllStringFunc(data, func(quoted string) string {
		if !strings.Contains(quoted, `\`) {
			return quoted
		}
		groups := jsonString.FindStringSubmatch(quoted)
		var text string
		if json.Unmarshal([]byte(`"`+groups[1]+`"`), &text) != nil {
			return quoted
		}
		masked := MaskData(masker, text) // it may be JSON itself
		if strings.ContainsRune(masked, redact.Block) {
			text = masked
		}
		var out strings.Builder
		encoder := json.NewEncoder(&out)
		encoder.SetEscapeHTML(false)
		_ = encoder.Encode(text) // any string can be encoded
		return strings.TrimSuffix(out.String(), "\"\n") + groups[2]
	}))
}
