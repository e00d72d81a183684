package address

import (
	"fmt"
	"net/url"
	"strconv"
	"strings"

	"interleave/engine/quote"
)

// These query keys make a page say what the form "Open a file" was given, but has not used.
const (
	skippedKey = "skipped" // the number of files, and the escaped names of the first ones: "2,MC.cfg,states%2F"
	unusedKey  = "unused"  // "text"
)

func describeSkippedFiles(value string) string {
	number, list, _ := strings.Cut(value, ",")
	count, _ := strconv.Atoi(number)
	const maxNames = 5
	var quoted []string
	for escaped := range strings.SplitSeq(list, ",") {
		if name, _ := url.QueryUnescape(escaped); name != "" && len(quoted) < maxNames {
			quoted = append(quoted, quote.Input(name))
		}
	}
	if quoted == nil || count < len(quoted) {
		return ""
	}
	names := strings.Join(quoted, ", ")
	if count > len(quoted) {
		names += fmt.Sprintf(" and %d more", count-len(quoted))
	}
	if count == 1 {
		return names + " was left out, because it is not a trace."
	}
	return names + " were left out, because they are not traces."
}

func describeUnusedText(value string) string {
	if value != "text" {
		return ""
	}
	return "The pasted text was left out, because the files open without it."
}
