package setupwords

import (
	"regexp"

	"interleave/engine"
)

var assignmentPattern = regexp.MustCompile(`([\w-]+)=([\w-]+)`)

// Spell returns a sentence in which each choice of the scenario that is written for the terminal,
// such as "kinds=ec", has the titles that the page's menus give it. All other text stays.
func Spell(s *engine.Scenario, sentence string) string {
	return assignmentPattern.ReplaceAllStringFunc(sentence, func(written string) string {
		keys := assignmentPattern.FindStringSubmatch(written)
		for _, sw := range s.Choosable() {
			for _, o := range sw.Choices {
				if sw.Key == keys[1] && o.Key == keys[2] {
					return "“" + sw.Title + ": " + o.Title + "”"
				}
			}
		}
		return written
	})
}
