package diagram_test

import (
	"regexp"
	"slices"
	"testing"

	"interleave/engine/render/diagram"
)

func TestNodeVersion(t *testing.T) {
	for _, c := range []struct {
		name, link, node string
		step             int
		label            string
		isPatched        bool
	}{
		{name: "unpatched", link: "hdds-17458?p=report", node: "om1"},
		{name: "patched from the start", link: "hdds-17458?v=om1.wait&p=report", node: "om1", isPatched: true},
		{name: "a node without versions", link: "hdds-17579?p=patched", node: "client"},
		{name: "another fix", link: "hdds-17579?v=om2.laf-reject&p=lesson", node: "om2", label: "refuse allow-follower reads"},
		{
			name:      "the patch with a follow-up",
			link:      "hdds-17579?v=om2.term-check-laf-reject&p=lesson",
			node:      "om2",
			label:     "patch + refuse allow-follower reads",
			isPatched: true,
		},
		{name: "before the upgrade", link: "hdds-16810?p=over-claim", node: "d3", step: 17},
		{name: "at the upgrade", link: "hdds-16810?p=over-claim", node: "d3", step: 18, label: "upgraded at step 18", isPatched: true},
		{name: "after the upgrade", link: "hdds-16810?p=over-claim", node: "d3", step: 25, label: "upgraded at step 18", isPatched: true},
		{
			name:      "upgraded to the patch with a follow-up",
			link:      "hdds-16810?p=over-claim-adopt",
			node:      "d1",
			step:      20,
			label:     "patch + HDDS-16011 since step 16",
			isPatched: true,
		},
		{name: "before a restart with the fix", link: "hdds-16092?p=limit", node: "om1", label: "upgrade to the fix"},
		{name: "terminated with the fix", link: "hdds-16092?p=limit", node: "om1", step: 16, label: "upgraded at step 15", isPatched: true},
		{name: "after a restart with the fix", link: "hdds-16092?p=limit", node: "om1", step: 15, label: "upgraded at step 15", isPatched: true},
	} {
		_, f := annotated(t, c.link, "", 0)
		if label, isPatched := diagram.NodeVersion(f.Setup, f.Trace, c.step, c.node); label != c.label || isPatched != c.isPatched {
			t.Errorf("%s: %s has the label %q and patched=%v, want %q and %v", c.name, c.node, label, isPatched, c.label, c.isPatched)
		}
	}
}

var versionLabels = regexp.MustCompile(`class="ver[ "][^>]*>([^<]*)`)

// TestDiagramWithoutControlsNamesVersions renders diagrams as a saved page does.
func TestDiagramWithoutControlsNamesVersions(t *testing.T) {
	for _, c := range []struct {
		name, link string
		step       int
		labels     []string
	}{
		{name: "the patch on all nodes", link: "hdds-17458?v=om1.wait.om2.wait&p=report"},
		{name: "the patch on one node", link: "hdds-17458?v=om1.wait&p=report", labels: []string{"patched"}},
		{
			name:   "another fix beside the patch",
			link:   "hdds-17579?v=om1.term-check.om2.in-order&p=report",
			labels: []string{"patched", "reads wait in order"},
		},
		{name: "room for an upgrade", link: "hdds-16810?p=over-claim", labels: []string{"", "", "", ""}},
		{name: "an upgrade", link: "hdds-16810?p=over-claim", step: 16, labels: []string{"upgraded at step 16", "", "", ""}},
	} {
		drawn, _ := annotated(t, c.link, "", c.step)
		var labels []string
		for _, match := range versionLabels.FindAllStringSubmatch(render(t, drawn.Render(diagram.Options{})), -1) {
			labels = append(labels, match[1])
		}
		if !slices.Equal(labels, c.labels) {
			t.Errorf("%s: the labels are %q, want %q", c.name, labels, c.labels)
		}
	}
}
