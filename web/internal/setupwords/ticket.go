package setupwords

import (
	"regexp"
	"strings"
)

// theReport matches "the report" where a model means its ticket, and not what a node reports.
var theReport = regexp.MustCompile(`\b((?:[Ii]n|of|that|as|how|where) the|The) report\b|\b(the) report(['’]s)`)

// Ticket replaces "the report" with "the ticket" in a model's text. Pages need that because "Report" is one of their
// sections. JSON and the terminal keep the model's words.
func Ticket(text string) string {
	if !strings.Contains(text, " report") { // which saves the slow pattern for nearly every text
		return text
	}
	return theReport.ReplaceAllString(text, "$1$2 ticket$3")
}
