package reportview

import (
	"strings"
	"testing"

	"interleave/scenarios/testdata/clustertest"
)

func TestCommentDoesNotSpeakOfTheModelAuthorsModel(t *testing.T) {
	comment := searchedView(t, clustertest.Scenario(clustertest.Options{})).Share.Jira
	if want := "h3. LOGS-1, in a model: "; !strings.HasPrefix(comment, want) {
		t.Errorf("the comment is\n%s\nwant it to begin with %q", comment, want)
	}
}

// Without Bounds, nothing stands in for the size of a setup.
func TestCheckWithoutBounds(t *testing.T) {
	v := searchedView(t, clustertest.Scenario(clustertest.Options{}))
	details := plainWords(markupOf(t, v.searchDetails()))
	if want := "The search The search is complete."; !strings.HasPrefix(details, want) {
		t.Errorf("the details are %q, want them to begin with %q", details, want)
	}
	if want := "states were checked)"; !strings.Contains(details, want) {
		t.Errorf("the details are %q, want them to contain %q", details, want)
	}
}
