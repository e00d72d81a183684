package walkthroughview

import (
	"regexp"
	"slices"
	"testing"
)

func TestMarkMentions(t *testing.T) {
	names := diagramNames{}
	names.add("om1", referent{"node", "om1"})
	names.add("Table cache", referent{"place", "table-cache"})
	names.add("table", referent{"place", "table"})
	names.add("queue", referent{"place", "commands"})
	names.add("queue", referent{"place", "tasks"})
	mention := regexp.MustCompile(`data-names-([^>]*)>`)
	for narration, want := range map[string][]string{
		"om1, om12 and om1":                       {`node="om1" tabindex="0"`, `node="om1" tabindex="-1"`},
		"both table caches":                       {`place="table-cache" tabindex="0"`},
		`<dfn aria-description="om1">table</dfn>`: {`place="table"`},
		`<a href="/">om1</a> <code>om1</code>`:    nil,
		"the queue":                               nil,
	} {
		marked := names.markMentions(narration)
		var got []string
		for _, m := range mention.FindAllStringSubmatch(marked, -1) {
			got = append(got, m[1])
		}
		if !slices.Equal(got, want) || stripTags(marked) != stripTags(narration) {
			t.Errorf("%s becomes %s, want the mentions %q", narration, marked, want)
		}
	}
}
