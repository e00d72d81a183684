// Package quote puts what a user has typed into a message.
package quote

import "strconv"

// Input quotes user input for an error message. It shortens long input and escapes control
// characters.
func Input(s string) string {
	const longest = 40
	if r := []rune(s); len(r) > longest {
		s = string(r[:longest]) + "…"
	}
	return strconv.Quote(s)
}
