package page

import (
	"strings"
)

// maxAnnouncedWords limits what a screen reader says for one step. The first sentence is said in any case.
const maxAnnouncedWords = 40

// Announcement joins as many whole sentences as a screen reader should say for one step.
func Announcement(sentences ...string) string {
	said := []string{}
	n := 0
	for _, s := range sentences {
		n += len(strings.Fields(s))
		if n > maxAnnouncedWords && len(said) > 0 {
			break
		}
		if s != "" {
			said = append(said, s)
		}
	}
	return strings.Join(said, " ")
}
