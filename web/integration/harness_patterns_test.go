package integration

import "regexp"

// captures returns the first group of each match in a text, such as a sentence, a link or a log. For HTML, use find.
func captures(text, pattern string) (all []string) {
	for _, m := range regexp.MustCompile(pattern).FindAllStringSubmatch(text, -1) {
		all = append(all, m[1])
	}
	return all
}

// firstCapture returns the first of captures, or "".
func firstCapture(text, pattern string) string { return append(captures(text, pattern), "")[0] }
