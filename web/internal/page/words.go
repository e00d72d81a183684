package page

import (
	"strings"
)

// mostWords is the length of what is announced for a step.
const mostWords = 40

// Announced is as many sentences as are announced, from the first on. None is cut:
// its end is where the values are.
func Announced(sentences ...string) string {
	said, n := []string{}, 0
	for _, s := range sentences {
		if n += len(strings.Fields(s)); n > mostWords && len(said) > 0 {
			break
		}
		if s != "" {
			said = append(said, s)
		}
	}
	return strings.Join(said, " ")
}
