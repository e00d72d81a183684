package logs

import (
	"path"
	"regexp"
	"strings"
)

// The lines that tools and people put between the files that they join.
var (
	// toolHeading matches the heading that tail, head or kubectl cluster-info dump puts above a
	// file, or Ansible above the output of a host.
	toolHeading = regexp.MustCompile(`^==> (.+) <==$|^==== START logs for container \S+ of pod (\S+) ====$|^(\S+) \| [A-Z]+!? \| rc=-?\d+ >>$`)
	// typedHeading has signs around a name, as in "### om1" and "--- logs/om1.log ---".
	typedHeading = regexp.MustCompile(`(?i)^[=#*>-]+ *(?:file:? +)?([\w./][\w./-]*?):? *[=#*<-]*$`)
	logFileName  = regexp.MustCompile(`(?i)^\S+(?: \(\d+\))?\.(?:log|out|txt)(?:[.-]\S*)?$`)
	// mentionedFile finds the name of a log in a sentence.
	mentionedFile = regexp.MustCompile(`(?i)[\w./-]+(?: ?\(\d+\))?\.(?:log|out|txt)(?:[.-]\w+)*\b`)
	// blockMark begins or ends a block of code in Jira or Markdown.
	blockMark = regexp.MustCompile("\\{(?:code|noformat)(?::[^}]*)?\\}|^ *(?:```|~~~)[`~]*(?: ?[a-zA-Z][^|]{0,100}$)?|``` *$")
	// captionMarkup matches the markup of headings, list items and emphasis around a name.
	captionMarkup = regexp.MustCompile("^(?:h[1-6]|\\d+)\\. |</?[a-z]+>|[*`{}#\\[\\]^]|\\b_+|_+\\b")
)

// moreRule stands above and below the name of each file that more prints.
const moreRule = "::::::::::::::"

const maxHeadingBytes = 500

// readHeading notes a line that names the file or the node of the lines below it, and reports whether it is one.
func (f *fileReader) readHeading(text string) bool {
	text = strings.TrimSpace(text)
	if f.Part == nil || text == "" {
		return false
	}
	before := f.caption
	f.caption = ""
	if len(text) > maxHeadingBytes || strings.HasPrefix(text, "at ") {
		return false
	}
	name := ""
	if m := toolHeading.FindStringSubmatch(text); m != nil {
		name = m[1] + m[2] + m[3]
	} else if m := typedHeading.FindStringSubmatch(text); m != nil && (logFileName.MatchString(m[1]) || f.nameInPrefix(m[1]) != "") {
		name = m[1]
	} else if text == moreRule && logFileName.MatchString(before) {
		name = before
	} else {
		name = f.fileNameAlone(text)
		if name == "" {
			f.caption = text
			return false
		}
	}
	f.beginSection(name)
	return true
}

// fileNameAlone returns the name of a log file if the line has nothing else, or "". A name directly below other
// text may be the end of a wrapped line. It then counts only if it names a node, or if the file has had a heading
// before.
func (f *fileReader) fileNameAlone(text string) string {
	const mostSpaces = 2
	if strings.Count(text, " ") > mostSpaces {
		return ""
	}
	name := stripMarkup(text)
	if name != mentionedFile.FindString(name) {
		return ""
	}
	mustNameNode := f.afterText && f.heading == ""
	if mustNameNode && f.nameInPrefix(path.Base(name)) == "" {
		return ""
	}
	return name
}

func stripMarkup(text string) string {
	return strings.Trim(captionMarkup.ReplaceAllString(text, ""), " :-")
}

// mayHaveBlockMark is a quick test that spares most lines the regular expression blockMark.
func mayHaveBlockMark(text string) bool {
	return strings.ContainsAny(text, "`~") || strings.Contains(text, "{code") || strings.Contains(text, "{noformat")
}

// cutBlockMarks returns a line without the marks around a block of code. A block whose title or
// caption names a log begins a section.
func (f *fileReader) cutBlockMarks(text string) string {
	if f.Part == nil || !mayHaveBlockMark(text) {
		return text
	}
	at := blockMark.FindStringIndex(text)
	if at == nil {
		return text
	}
	caption := f.caption
	if _, isEntry, _ := f.parseEntry(text[:at[0]]); f.inBlock || isEntry {
		f.inBlock = false
		f.caption = ""
		return text[:at[0]]
	}
	for _, title := range []string{text[:at[1]], caption} {
		if name := f.logInCaption(title); name != "" {
			f.beginSection(name)
			break
		}
	}
	text = text[at[1]:]
	f.inBlock = !blockMark.MatchString(text)
	f.caption = ""
	return blockMark.ReplaceAllString(text, "")
}

// logInCaption returns the file and the node that the text above a block names, as a path.
func (f *fileReader) logInCaption(text string) string {
	text = stripMarkup(strings.ReplaceAll(text, "{", " "))
	file := mentionedFile.FindString(text)
	if f.nameInPrefix(file) != "" {
		return file
	}
	return path.Join(f.nameInPrefix(text), file)
}

// beginSection gives the following lines a heading, and ends the entries above it.
func (f *fileReader) beginSection(heading string) {
	f.heading = heading
	f.torn = tornLine{}
	f.closeEntries()
	clear(f.threads)
}
