package spelling

import "strings"

// SortKey returns what names are sorted by: their form in Search, with numbers in the order of their values.
// So "Ärger" is before "Billing", and "Queue 2" before "Queue 10".
func SortKey(name string) string {
	var key strings.Builder
	for rest := Search(name); rest != ""; {
		afterNumber := strings.TrimLeft(rest, "0123456789")
		if afterNumber == rest {
			key.WriteByte(rest[0])
			rest = rest[1:]
			continue
		}
		digits := strings.TrimLeft(rest[:len(rest)-len(afterNumber)], "0")
		key.Write([]byte{'0', byte(min(len(digits), 255))})
		key.WriteString(digits)
		rest = afterNumber
	}
	return key.String()
}
