package read

import (
	"cmp"
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"

	"interleave/engine/recorded/internal/trace"
	"interleave/engine/recorded/stategraph"
)

// checkOneModel refuses graphs that are no versions of one model. Beside a trace, the refusal points out the graphs of
// the other models as side files. filePositions has the position of each graph among the files.
func (c *fileCollection) checkOneModel(filePositions map[*stategraph.Graph]int) error {
	if len(c.graphs) < 2 {
		return nil
	}
	own := slices.MaxFunc(c.graphs, func(a, b GraphFile) int { return c.countTraceVariables(a) - c.countTraceVariables(b) })
	var positions []int
	difference := ""
	for _, g := range c.graphs {
		if mayBeVersions(own.Graph, g.Graph) {
			continue
		}
		difference = fmt.Sprintf("%s and %s are graphs of different models", cmp.Or(own.Name, "one file"), cmp.Or(g.Name, "another file"))
		if at, ok := filePositions[g.Graph]; ok {
			positions = append(positions, at)
		}
	}
	if difference == "" {
		return nil
	}
	if c.isLenient {
		c.warnings = append(c.warnings, difference+". They open as versions because they were stored so.")
		return nil
	}
	refusal := errors.New(difference + ": open them one by one")
	if c.traces != nil && positions != nil {
		return &sideFilesError{refusal, positions}
	}
	return refusal
}

// countTraceVariables returns how many variables of the first trace a graph has.
func (c *fileCollection) countTraceVariables(g GraphFile) (count int) {
	if c.traces == nil {
		return 0
	}
	for _, v := range c.traces[0].States[0].Vars {
		if slices.Contains(g.Graph.Vars, v.Name) {
			count++
		}
	}
	return count
}

// mayBeVersions reports whether two graphs can be of one model. They must share a variable. Different models often
// share one, such as pc, so if their variables differ, the names of their actions must not all differ too.
func mayBeVersions(a, b *stategraph.Graph) bool {
	shared := 0
	for _, name := range a.Vars {
		if slices.Contains(b.Vars, name) {
			shared++
		}
	}
	if shared == 0 {
		return false
	}
	if shared == len(a.Vars) && shared == len(b.Vars) {
		return true
	}
	ours, theirs := actionNames(a), actionNames(b)
	for name := range ours {
		if theirs[name] {
			return true
		}
	}
	return len(ours) == 0 || len(theirs) == 0
}

// actionNames returns the names of a graph's actions, without those such as Next.
func actionNames(g *stategraph.Graph) map[string]bool {
	names := map[string]bool{}
	if g.Unlabelled {
		return names
	}
	for _, label := range g.Labels {
		if name := trace.OwnName(trace.ParseActionCall(label)); name != "" {
			names[name] = true
		}
	}
	return names
}

// GraphTitles splits the names of the files into their common beginning and the rest of each. For
// "commit-shipped.dot" and "commit-patched.dot" it returns "commit", and "shipped" and "patched".
func GraphTitles(graphs []GraphFile) (common string, all []string) {
	for i, g := range graphs {
		name := strings.TrimSuffix(strings.TrimSuffix(path.Base(strings.ReplaceAll(g.Name, `\`, "/")), ".gz"), ".dot")
		if g.Name == "" || name == "" {
			name = fmt.Sprintf("graph %d", i+1)
		}
		all = append(all, name)
	}
	return cutCommonPrefix(all)
}

// cutCommonPrefix cuts off the words with which all names begin, and numbers names that are then
// equal.
func cutCommonPrefix(all []string) (common string, rests []string) {
	common = all[0]
	if len(all) == 1 {
		return common, all
	}
	for _, name := range all {
		for !strings.HasPrefix(name, common) {
			common = common[:len(common)-1]
		}
	}
	common = common[:strings.LastIndexAny(common, "-_. ")+1]
	seen := map[string]bool{}
	for i := range all {
		all[i] = cmp.Or(all[i][len(common):], all[i])
		if seen[all[i]] {
			all[i] += fmt.Sprintf(" (%d)", i+1)
		}
		seen[all[i]] = true
	}
	return cmp.Or(strings.TrimRight(common, "-_. "), all[0]), all
}
