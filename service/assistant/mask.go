package assistant

import (
	"encoding/json"
	"regexp"
	"strings"

	"parley/engine/redact"
)

var jsonString = regexp.MustCompile(`"(?:[^"\\]|\\.)*"`)

// MaskData masks arguments or a result, which may be JSON or its beginning. A string is masked as it
// reads, because an escape such as \n would hide the number after it. It keeps only the escapes that
// JSON needs, so that people, the search and small models can read it. The masker may be nil.
func MaskData(masker *redact.Masker, data string) string {
	return masker.Mask(jsonString.ReplaceAllStringFunc(data, func(quoted string) string {
		var text string
		if !strings.Contains(quoted, `\`) || json.Unmarshal([]byte(quoted), &text) != nil {
			return quoted
		}
		var out strings.Builder
		encoder := json.NewEncoder(&out)
		encoder.SetEscapeHTML(false)
		_ = encoder.Encode(masker.Mask(text)) // any string can be encoded
		return strings.TrimSuffix(out.String(), "\n")
	}))
}
