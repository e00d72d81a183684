package logs

import (
	"regexp"
	"strings"
)

// The lines that tools and people put between the files that they join.
var (
	// toolHeading matches the heading that tail, head or kubectl cluster-info dump puts above a
	// file.
	toolHeading = regexp.MustCompile(`^==> (.+) <==$|^==== START logs for container \S+ of pod (\S+) ====$`)
	// typedHeading has signs around a name, as in "### om1" and "--- logs/om1.log ---".
	typedHeading = regexp.MustCompile(`(?i)^[=#*>-]+ *(?:file:? +)?([\w./][\w./-]*?):? *[=#*<-]*$`)
	logFileName  = regexp.MustCompile(`(?i)^\S+\.(?:log|out|txt)(?:[.-]\S*)?$`)
)

// moreRule stands above and below the name of each file that more prints.
const moreRule = "::::::::::::::"

// readHeading notes a line that names the file or the node of the lines below it, and reports whether it is one.
func (f *fileReader) readHeading(text string) bool {
	const mostBytes = 500
	if f.Part == nil || len(text) > mostBytes {
		return false
	}
	text = strings.TrimSpace(text)
	name, before := "", f.previousLine
	if f.previousLine = text; text == "" || !strings.Contains("=#*>-:", text[:1]) {
		return false
	}
	if m := toolHeading.FindStringSubmatch(text); m != nil {
		name = m[1] + m[2]
	} else if m := typedHeading.FindStringSubmatch(text); m != nil && (logFileName.MatchString(m[1]) || f.nameInPrefix(m[1]) != "") {
		name = m[1]
	} else if text == moreRule && logFileName.MatchString(before) {
		name = before
	} else {
		return false
	}
	f.heading, f.torn, f.unexplained = name, tornLine{}, false
	clear(f.lists)
	clear(f.threads)
	return true
}
