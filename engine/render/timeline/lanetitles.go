package timeline

import (
	"slices"
	"strings"
)

// maxLaneTitle is the number of letters that surely fit beside a lane.
const maxLaneTitle = 14

// shortTitle returns the title of a lane, without the prefix that it shares with other long names of processes.
// Otherwise the style sheet would cut off the end, which is where host names differ.
func (r *row) shortTitle() string {
	if r.run == nil || len(r.title) <= maxLaneTitle || !r.run.scenario.FromFile() {
		return r.title
	}
	var others []string
	for _, c := range r.run.scenario.Components {
		if c.Title != r.title {
			others = append(others, c.Title)
		}
	}
	return distinguish(r.title, others)
}

// distinguish shortens a name so that it still differs from the others.
func distinguish(name string, others []string) string {
	letters := []rune(name)
	var forks []int // the positions at which it leaves another long name
	for _, other := range others {
		at := 0
		theirs := []rune(other)
		for at < min(len(letters), len(theirs)) && letters[at] == theirs[at] {
			at++
		}
		if len(theirs) >= maxLaneTitle && at > 0 {
			forks = append(forks, at)
		}
	}
	if len(forks) == 0 || slices.Max(forks) < maxLaneTitle-2 {
		return name
	}
	first, last := wordStart(letters, slices.Min(forks)), wordStart(letters, slices.Max(forks))
	if last-first < maxLaneTitle/2 {
		return "…" + string(letters[first:])
	}
	head := strings.TrimRight(string(letters[first:min(last, slices.Min(forks)+3)]), separators)
	if first > 0 {
		head = "…" + head
	}
	return head + "…" + string(letters[last:])
}

const separators = "-_.:/ "

// wordStart returns where a word begins shortly before a position, or the position itself.
func wordStart(letters []rune, at int) int {
	const context = 6
	for start := max(0, at-context); start < at; start++ {
		if start == 0 || strings.ContainsRune(separators, letters[start-1]) {
			return start
		}
	}
	return min(at, len(letters)-1)
}
