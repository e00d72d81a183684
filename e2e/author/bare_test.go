//go:build long

package author

import (
	"regexp"
	"testing"

	"interleave/engine"
	"interleave/scenarios/testdata/clustertest"
)

// emptyPart matches what remains of a sentence whose value is empty. The field "setup" of a saved run or a preset is
// no sentence: scripts read it, and it is empty for a default setup without a name.
var emptyPart = regexp.MustCompile(`(?m)\(\)|“”|[:·] $|· setup $|setup :|system: "|leaves out\n$`)

var styleOrScript = regexp.MustCompile(`(?s)<style.*?</style>|<script.*?</script>`)

// bareDrafts returns drafts that set no text but the required ones. One has no versions, setups or presets either.
func bareDrafts() map[string]engine.Scenario {
	full := clustertest.Declaration(clustertest.Options{})
	unpatched := clustertest.Scenario(clustertest.Options{}).Default()
	alone := engine.Scenario{
		ID: "bare", Issue: "BARE-1", Title: "A bare draft", Draft: true,
		Build: func(engine.Setup) engine.Machine { return full.Build(unpatched) },
	}
	withPatch := alone
	withPatch.Build = full.Build
	withPatch.Standing = engine.Standing{Fixed: true, Release: "1.0"}
	withPatch.Setups = full.Setups
	withPatch.Presets = []engine.Preset{{Name: "report", Events: clustertest.FailingRun, Headline: "durable"}}
	for _, sw := range full.Switches {
		sw.Title = ""
		sw.Choices = []engine.Option{{Key: "shipped"}, {Key: "patched"}}
		withPatch.Switches = append(withPatch.Switches, sw)
	}
	return map[string]engine.Scenario{"alone": alone, "with a patch": withPatch}
}

func TestBareDraftPrintsNoEmptyPart(t *testing.T) {
	for name, draft := range bareDrafts() {
		for command, code := range map[string]int{
			"list":                     0,
			"check":                    1,
			"step":                     0,
			"export --format markdown": 0,
			"export --format jira":     0,
			"export --format repro":    0,
			"export --format html":     0,
		} {
			output := styleOrScript.ReplaceAllString(wantOutput(t, draft, command, code), "")
			if at := emptyPart.FindStringIndex(output); at != nil {
				t.Errorf("%s, %s: an empty part ends %q", name, command, output[max(0, at[0]-40):at[1]])
			}
		}
	}
}

func TestVersionWithoutTitleIsNamedByItsKey(t *testing.T) {
	draft := bareDrafts()["with a patch"]
	wantOutput(t, draft, "list", 0, "shipped  shipped (default)")
	if title := draft.Switches[0].Choices[0].Title; title != "" {
		t.Errorf("the author's declaration now has the title %q, want it unchanged", title)
	}
}
