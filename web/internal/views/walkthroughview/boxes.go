package walkthroughview

import (
	"interleave/engine/scene"
	"interleave/engine/teach/walkthrough"
	"interleave/web/internal/setupwords"
)

// labelledNodes returns the keys of the nodes whose box has more than a name at some step of a chapter's runs: a role,
// a fault, a version or the control of the reader's move. A phone leaves out a box that has only a name. It has to
// keep these throughout the chapter, or else they would come and go, and move what follows them.
func labelledNodes(c walkthrough.Chapter) map[string]bool {
	labelled := map[string]bool{}
	if c.Move != nil {
		for _, key := range c.Move.Components() {
			labelled[key] = c.Move.Rival() == nil
		}
	}
	for _, narrated := range allParts(c) {
		setup := narrated.Address.Setup
		for step := range narrated.Address.Step + 1 {
			drawing, _ := narrated.Trace().Scene(step)
			for _, n := range drawing.Nodes {
				hasStanding := n.Role != "" || n.Condition != scene.Running || n.Paused != ""
				hasVersion := versionOf(setup, n.Key).label != "" || setupwords.MayUpgrade(setup, n.Key)
				labelled[n.Key] = labelled[n.Key] || hasStanding || hasVersion
			}
		}
	}
	return labelled
}
