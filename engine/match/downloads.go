package match

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"

	"interleave/engine/match/logs"
)

// downloadNumber is what a browser adds to the name of a file or a folder that is there already.
var downloadNumber = regexp.MustCompile(` ?\(\d+\)`)

// separateDownloads puts sources whose paths differ only in a number such as (1) into folders of
// their own, one for each number.
func separateDownloads(sources []source) {
	first := map[string]source{} // by path without numbers
	inFolders := false
	inFiles := map[string]bool{}
	for _, s := range sources {
		plain := downloadNumber.ReplaceAllString(s.path(), "")
		other, ok := first[plain]
		if !ok {
			first[plain] = s
			continue
		}
		if other.path() == s.path() {
			continue
		}
		if areCopies(s.log, other.log) && !s.clues.differsInAny(other.clues, byID) {
			continue
		}
		if path.Dir(other.path()) != path.Dir(s.path()) {
			inFolders = true
		} else {
			inFiles[path.Dir(s.path())] = true
		}
	}
	for i := range sources {
		s := &sources[i]
		if inFolders {
			s.clues[byFolder] += strings.Join(downloadNumber.FindAllString(path.Dir(s.path()), -1), "")
		}
		s.isDownload = inFiles[path.Dir(s.path())] && !s.clues.namesNode()
		if s.isDownload {
			number := strings.TrimSpace(downloadNumber.FindString(path.Base(s.path())))
			s.clues[byFolder] += "/" + cmp.Or(number, "(0)")
		}
	}
}

// areCopies reports whether one log begins with all known lines of the other, to the millisecond. Then the
// same file was downloaded twice, and the two must not count as two nodes.
func areCopies(a, b *logs.Log) bool {
	n := min(len(a.Entries), len(b.Entries))
	return a.First == b.First && slices.Equal(a.Entries[:n], b.Entries[:n])
}

// noteDownloadPairs returns a note if only the number of a download says who wrote an audit log.
func noteDownloadPairs(nodes []*node) []string {
	for _, n := range nodes {
		if !n.hasOnlyAuditLogs() && slices.ContainsFunc(n.sources, func(s source) bool { return s.isDownload && s.log.AuditOnly() }) {
			return []string{"Files with the same number in their names, such as (1), are taken for one node. That is a guess: check the files of each node."}
		}
	}
	return nil
}
