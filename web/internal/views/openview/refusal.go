package openview

import (
	"mime/multipart"
	"strings"

	"interleave/engine/address"
	"interleave/engine/sentences"
)

// describeRefusal says why the files that are left do not open, and names those that were left out. One of those may
// have been meant as the trace.
func (u *upload) describeRefusal(refusal error, form *multipart.Form) string {
	clause := refusal.Error()
	isOneOfSeveral := len(u.files) == 1 && !u.addsText && u.skipped != nil
	if isOneOfSeveral { // package recorded names a file only if it is given several
		clause = u.files[0].Filename + ": " + clause
	}
	_, _, leftOut := address.Strip(u.unusedNote())
	return strings.Join(append([]string{refusalSentence(clause, form)}, leftOut...), " ")
}

// refusalSentence is like [sentences.Sentence], for a clause about the files of a form, which may be nil. If the clause
// begins with the name of one of the files, that name keeps its spelling.
func refusalSentence(clause string, form *multipart.Form) string {
	if beginsWithFileName(clause, form) {
		return strings.TrimSuffix(clause, ".") + "."
	}
	return sentences.Sentence(clause)
}

func beginsWithFileName(text string, form *multipart.Form) bool {
	if form == nil {
		return false
	}
	for _, files := range form.File {
		for _, f := range files {
			if beginsWithName(text, f.Filename) || beginsWithName(text, pathOf(f)) {
				return true
			}
		}
	}
	return false
}

// beginsWithName reports whether a text begins with a name, and not only with a longer word. A slash may follow,
// because the members of an archive are named below it.
func beginsWithName(text, name string) bool {
	rest, ok := strings.CutPrefix(text, name)
	return ok && strings.IndexAny(rest, " ,:/") == 0
}
