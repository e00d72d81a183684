package credit_test

import (
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/scenarios"
)

func TestNewGapsComeFirst(t *testing.T) {
	const answer = `fixes: it
finds: another bug
  kind other
worsens: a wait
  kind cost
leaves: a case
  kind limit
leaves: a further case
  kind limit
  short -
worsens: a stated regression
  kind limit
finds: a remark
  kind note
finds: a gap
  kind gap
`
	var labels []string
	for _, f := range findings.Of(&engine.Scenario{Answer: answer}) {
		labels = append(labels, f.Label)
	}
	if want := []string{"New gap", "Regression", "Cost", "Known gap", "Another bug, not in the ticket"}; !slices.Equal(labels, want) {
		t.Errorf("the findings are %q, want %q", labels, want)
	}
}

func TestWarningNamesAFinding(t *testing.T) {
	for answer, want := range map[string]string{
		"fixes: it\n":                         "",
		"leaves: a case\n  kind limit\n":      "",
		"worsens: a wait\n  kind cost\n":      "",
		"finds: another bug\n  kind other\n":  "",
		"leaves: a case\n":                    "In other runs, the patch has a gap: a case.",
		"leaves: a case\n  kind gap\n  old\n": "In other runs, a failure remains: a case.",
		"worsens: it\n  kind limit\n":         "In other runs, the patch has a regression: it.",
		"worsens: it\n  kind limit\nfinds: at length\n  kind gap\n  headline in brief\n": "In other runs, the patch has a gap (the model's finding, not the ticket's): in brief. There are more findings.",
	} {
		if got := findings.Warning(&engine.Scenario{Answer: answer}); got != want {
			t.Errorf("%q gives %q, want %q", answer, got, want)
		}
	}
}

func TestOnlyARecordingIsRealEvidence(t *testing.T) {
	const comparison = "Compared.\nRecording: run a=1\tOzone 2.2.0\tpatched\ta1\t1\nReplayed on Ozone 2.2.0, patched: limit.\n"
	for line, want := range map[string]string{
		"recorded run a=1": "model and real Ozone 2.2.0",
		"recorded run a=1\n  short it waits. Others do too (model only)": "model, and in part real Ozone 2.2.0",
		"recorded other a=1":            "model only",
		"preset limit":                  "model only",
		"evidence read from the source": "read from the source",
	} {
		if got := findings.Of(&engine.Scenario{Answer: "leaves: it\n  " + line, Compared: comparison})[0].Evidence(); got != want {
			t.Errorf("%q has the evidence %q, want %q", line, got, want)
		}
	}
}

func TestCreditClaimsOnlyRunsThatABuildHasMade(t *testing.T) {
	all := scenarios.All()
	for link, want := range map[string]string{
		"hdds-17458?k=15&p=report":                "steps 1 to 27 on real Ozone 2.2.0",
		"hdds-17458?v=om1.wait.om2.wait&p=report": "steps 1 to 27 on real Ozone 2.2.0",
		"hdds-17458?v=om2.wait&p=report":          "In other runs",
		"hdds-16804?p=resent":                     "on real Ozone 2.2.0. They mocked SCM",
		"hdds-17458?e=a1.a1":                      "In other runs",
		"hdds-17579?p=linearizable":               "In other runs", // it did not reproduce
		"hdds-17579?p=limit":                      "In other runs", // the build took another order
		"etcd-13766?p=report":                     "Nothing here was run on real etcd",
	} {
		id, query, _ := strings.Cut(link, "?")
		at, err := address.Parse(all, "/s/"+id, query)
		if err != nil {
			t.Fatal(err)
		}
		if got := findings.OfRun(at).String(); !strings.Contains(got, want) {
			t.Errorf("%s has the credit %q, want %q", link, got, want)
		}
	}
}
