package spelling

import "strings"

// phoneDigits is how many digits at the end of a telephone number are the same with and without the code of its country, nearly everywhere.
const phoneDigits = 9

// phoneSigns stand between the digits of a telephone number. Word processors and address books write no-break spaces.
const phoneSigns = " +-/.()\u00a0\u202f"

// Phone reads a telephone number at the beginning of a text: at least nine digits, with the signs that people write between them. It returns
// what the number is searched by, or "" if there is none, and the length of the digits and signs in bytes.
func Phone(s string) (tail string, length int) {
	var last [phoneDigits]byte
	digits, signs := 0, 0
	for i, r := range s {
		if isDigit(s[i]) {
			if signs > 0 && isTime(s[i:]) {
				break
			}
			copy(last[:], last[1:])
			last[phoneDigits-1], digits, signs, length = s[i], digits+1, 0, i+1
			continue
		}
		// Two signs follow each other around an area code, as in (030) 555. Behind nine digits they end a sentence or begin a remark.
		if signs++; signs > 2 || signs == 2 && digits >= phoneDigits || !strings.ContainsRune(phoneSigns, r) {
			break
		}
	}
	if digits < phoneDigits {
		return "", length
	}
	return string(last[:]), length
}

func isDigit(c byte) bool { return c >= '0' && c <= '9' }

// isTime reports whether a text that begins with a digit begins with a time of day, such as 9:30 or 10:30.
func isTime(s string) bool {
	if len(s) > 1 && isDigit(s[1]) {
		s = s[1:]
	}
	return len(s) > 2 && s[1] == ':' && isDigit(s[2])
}
