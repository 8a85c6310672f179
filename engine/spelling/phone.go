package spelling

import "strings"

// phoneDigits is how many digits at the end of a telephone number are the same with and without the code of its country, nearly everywhere.
const phoneDigits = 9

// Phone reads a telephone number at the beginning of a text: at least nine digits, with the signs that people write between them. It returns
// what the number is searched by, or "" if there is none, and the length of the digits and signs in bytes.
func Phone(s string) (tail string, length int) {
	var last [phoneDigits]byte
	digits := 0
	for i := 0; i < len(s) && i-length <= 2; i++ { // no more than two signs follow each other, as in (030) 555
		if c := s[i]; c >= '0' && c <= '9' {
			copy(last[:], last[1:])
			last[phoneDigits-1], digits, length = c, digits+1, i+1
		} else if strings.IndexByte(" +-/.()", c) < 0 {
			break
		}
	}
	if digits < phoneDigits {
		return "", length
	}
	return string(last[:]), length
}
