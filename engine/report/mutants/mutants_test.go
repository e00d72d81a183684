package mutants_test

import (
	"io/fs"
	"testing"
	"testing/fstest"

	"interleave/engine"
	"interleave/engine/claim"
	"interleave/engine/report/mutants"
	"interleave/scenarios/hdds13086"
)

// A story or a claim that already fails on the original model does not count as catching every mutant.
func TestAlreadyFailing(t *testing.T) {
	story := func(text string) fs.FS { return fstest.MapFS{"new.txt": {Data: []byte("# New\n\n" + text)}} }
	const harmless, visible = "double move", "drop move: hasMoved"
	for name, c := range map[string]struct {
		stories fs.FS
		claims  []claim.Claim
		visible mutants.By
	}{
		"a story without output":  {stories: story("> preset report\n"), visible: mutants.ByStory},
		"a story that cannot run": {stories: story("> preset unknown\n"), visible: mutants.ByNothing},
		"a wrong claim":           {claims: []claim.Claim{wrongClaim()}, visible: mutants.ByNothing},
	} {
		t.Run(name, func(t *testing.T) {
			s := *hdds13086.Scenario()
			s.Stories = c.stories
			s.Claims = c.claims
			s.Mutants = "" // without notes nothing is searched
			by := tryAll(t, &s)
			if by[harmless] != mutants.Equivalent || by[visible] != c.visible {
				t.Errorf("%s: %s, want equivalent; %s: %s, want %s", harmless, by[harmless], visible, by[visible], c.visible)
			}
		})
	}
}

func wrongClaim() claim.Claim {
	c := hdds13086.Scenario().Claims[0]
	c.Expected = "something else"
	return c
}

// tryAll returns what notices each mutant.
func tryAll(t *testing.T, s *engine.Scenario) map[string]mutants.By {
	t.Helper()
	lab, err := mutants.New(s)
	if err != nil {
		t.Fatal(err)
	}
	by := map[string]mutants.By{}
	for _, m := range lab.Mutations() {
		n, err := lab.Try(t.Context(), m)
		if err != nil {
			t.Fatal(err)
		}
		by[m.String()] = n.By
	}
	return by
}
