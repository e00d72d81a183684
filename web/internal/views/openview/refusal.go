package openview

import (
	"slices"
	"strings"

	"interleave/engine/address"
	"interleave/engine/sentences"
	"interleave/web/internal/httpx"
)

// describeRefusal says why the files that are left do not open, and names those that were left out. One of those may
// have been meant as the trace.
func (u *upload) describeRefusal(refusal error) string {
	clause := refusal.Error()
	isOneOfSeveral := len(u.files) == 1 && !u.addsText && u.skipped != nil
	if isOneOfSeveral { // package recorded names a file only if it is given several
		clause = u.files[0].Name + ": " + clause
	}
	_, _, leftOut := address.Strip(u.unusedNote())
	return strings.Join(append([]string{refusalSentence(clause, u.sent)}, leftOut...), " ")
}

// refusalSentence is like [sentences.Sentence], for a clause about the files of a form. If the clause begins with the
// name of one of the files, that name keeps its spelling.
func refusalSentence(clause string, files []*httpx.FormFile) string {
	isSubject := func(f *httpx.FormFile) bool { return beginsWithName(clause, f.Name) || beginsWithName(clause, f.Path) }
	if slices.ContainsFunc(files, isSubject) {
		return strings.TrimSuffix(clause, ".") + "."
	}
	return sentences.Sentence(clause)
}

// beginsWithName reports whether a text begins with a name, and not only with a longer word. A slash may follow,
// because the members of an archive are named below it.
func beginsWithName(text, name string) bool {
	rest, ok := strings.CutPrefix(text, name)
	return ok && strings.IndexAny(rest, " ,:/") == 0
}
