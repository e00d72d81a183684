//go:build long

package integration

import (
	"log/slog"
	"slices"
	"strings"
	"sync"
	"testing"
	"unicode/utf8"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/enginetest"
	"interleave/engine/render/diagram"
	"interleave/scenarios"
	"interleave/web"
	"interleave/web/internal/page"
	"interleave/web/internal/setupwords"
)

// A menuEntry is a run of the menu, with the title of its group.
type menuEntry struct {
	page.MenuItem
	group string
}

// verified returns the reports as viz has them, with stored results that a menu can trust.
var verified = sync.OnceValue(func() []*engine.Scenario { return enginetest.ReuseMachines(scenarios.Verified()) })

var menus = sync.OnceValue(func() *web.Site {
	return withoutClaims(web.New(web.Config{Scenarios: verified(), Log: slog.New(slog.DiscardHandler)}))
})

func menuEntries(s *engine.Scenario) (all []menuEntry) {
	for _, group := range placesOf(menus()).Runs(engine.Find(verified(), s.ID)) {
		for _, item := range group.Items {
			all = append(all, menuEntry{item, group.Title})
		}
	}
	return all
}

func configOf(s *engine.Scenario) web.Config { return web.Config{Scenarios: []*engine.Scenario{s}} }

func TestMenuListsEachPresetOnce(t *testing.T) {
	for _, s := range listed() {
		entries := menuEntries(s)
		if len(entries) != len(s.Presets) {
			t.Errorf("%s has %d entries, want %d", s.ID, len(entries), len(s.Presets))
		}
		menu := find(read(t, "/s/"+s.ID), "#presets")
		for _, entry := range entries {
			if !strings.Contains(menu.text(), entry.Note[1:]) {
				t.Errorf("%s: the menu lacks the sentence of %s", s.ID, entry.Label)
			}
			if !slices.Contains(menu.find("a").attrs("href"), entry.Href) {
				t.Errorf("%s: the menu lacks the link %s of %s", s.ID, entry.Href, entry.Label)
			}
			path, query, _ := strings.Cut(entry.Href, "?")
			at, err := address.Parse(listed(), path, query)
			if err != nil {
				t.Fatal(err)
			}
			if got, _ := analysis.Analyze(analysis.ReplayOnly(), at).Preset(); got != entry.Label {
				t.Errorf("%s leads to the preset %q, want %q", entry.Href, got, entry.Label)
			}
		}
	}
}

func TestEachEntryHasAResult(t *testing.T) {
	for _, s := range listed() {
		for _, entry := range menuEntries(s) {
			if entry.Result.Words == "" {
				t.Errorf("%s: %s has no result", s.ID, entry.Label)
			}
		}
	}
}

func TestTitlesAreShortAndDistinctInTheirGroup(t *testing.T) {
	const maxLength = 26
	for _, s := range listed() {
		if !setupwords.TitlesNameSituations(s) && !s.Draft {
			t.Errorf("%s sets no group, so a switch of the patch would mark its titles as changed", s.ID)
		}
		isTaken := map[[2]string]bool{}
		for _, entry := range menuEntries(s) {
			if utf8.RuneCountInString(entry.Kind) > maxLength {
				t.Errorf("%s: the title %q has more than %d characters", s.ID, entry.Kind, maxLength)
			}
			key := [2]string{entry.group, entry.Kind}
			if isTaken[key] {
				t.Errorf("%s: %q has the title %q twice", s.ID, entry.group, entry.Kind)
			}
			isTaken[key] = true
		}
	}
}

// otherVersionNames returns, in lower case, what pages call the versions of a preset that are neither the unpatched
// code nor the patch. It includes those to which the preset upgrades a node, but not the upgrade itself.
func otherVersionNames(s *engine.Scenario, preset string) (names []string) {
	setup, events, _ := s.Preset(preset)
	trace := engine.Replay(setup.Machine(), events)
	for _, c := range s.Components {
		label, _ := diagram.NodeVersion(setup, trace, trace.Len(), c.Key)
		name, _, _ := strings.Cut(strings.ToLower(label), " since step")
		if name != "" && !strings.HasPrefix(name, "upgraded at") && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}

// quotesName reports whether a title has a version's name. A title must fit the bar of a phone, so three words in a
// row are enough, and a follow-up needs no "patch +".
func quotesName(title, name string) bool {
	words := strings.Fields(strings.TrimPrefix(name, "patch + "))
	length := min(3, len(words))
	for i := range len(words) - length + 1 {
		if strings.Contains(strings.ToLower(title), strings.Join(words[i:i+length], " ")) {
			return true
		}
	}
	return false
}

func TestMenuCallsAVersionAsItsNodesDo(t *testing.T) {
	checked := 0
	for _, s := range listed() {
		for _, entry := range menuEntries(s) {
			for _, name := range otherVersionNames(s, entry.Label) {
				checked++
				if !quotesName(entry.Kind, name) {
					t.Errorf("%s: %s has the title %q, want one with the words of %q", s.ID, entry.Label, entry.Kind, name)
				}
			}
		}
	}
	if checked == 0 {
		t.Error("no preset runs another version, so nothing was checked")
	}
}

// otherBugs lists, by report, the presets that fail in the same way with and without the patch, because of another bug.
var otherBugs = map[string][]string{"hdds-16832": {"limit-waiting", "limit-already", "limit-bootstrap"}}

func menuEntryOf(report, preset string) menuEntry {
	entries := menuEntries(engine.Find(listed(), report))
	return entries[slices.IndexFunc(entries, func(e menuEntry) bool { return e.Label == preset })]
}

func TestOtherBugsAreNoLimitsOfThePatch(t *testing.T) {
	for report, presets := range otherBugs {
		for _, preset := range presets {
			entry := menuEntryOf(report, preset)
			if want := "Runs without this bug"; entry.group != want {
				t.Errorf("%s: %s stands under %q, want %q", report, preset, entry.group, want)
			}
			if entry.Result.Class != "x" {
				t.Errorf("%s: %s reads %q, want a failure", report, preset, entry.Result.Words)
			}
		}
	}
}

// Released links name a preset without a step, so they must not follow the menu to its step.
func TestLinkWithoutAStepIgnoresTheMenu(t *testing.T) {
	for link, want := range map[string]string{
		"/s/hdds-17579?p=patched-linearizable":      "20",
		"/s/hdds-17579?p=control-unflushed-patched": "15",
	} {
		if got := attributeOf(read(t, link), "view", "data-step"); got != want {
			t.Errorf("%s opens at step %s, want %s", link, got, want)
		}
	}
}

func TestGroupsAgreeWithResults(t *testing.T) {
	const red, green = "x", "o"
	forbidden := map[string][]string{
		"The bug":               {green, "w", "dim"},
		"Other triggers":        {green, "dim"},
		"Runs without this bug": {red, green},
		"Limits of the patch":   {green}, // a cost or a wait is no failure
	}
	isChecked := map[string]bool{}
	for _, s := range listed() {
		for _, entry := range menuEntries(s) {
			isChecked[entry.group] = true
			if slices.Contains(otherBugs[s.ID], entry.Label) {
				continue // TestOtherBugsAreNoLimitsOfThePatch has these
			}
			if slices.Contains(forbidden[entry.group], entry.Result.Class) {
				t.Errorf("%s: %s reads %q under %q", s.ID, entry.Label, entry.Result.Words, entry.group)
			}
		}
	}
	for group := range forbidden {
		if !isChecked[group] {
			t.Errorf("no report has the group %q", group)
		}
	}
}

func TestMenuOpensRunsAtTheirMoment(t *testing.T) {
	for name, c := range map[string]struct {
		report, preset string
		step           int
		class          string // the colour of its result
	}{
		"the failure":                     {report: "hdds-16810", preset: "b", step: 15, class: "x"},
		"an impact":                       {report: "hdds-16832", preset: "restart", step: 60, class: "x"},
		"a recovery that does not last":   {report: "hdds-16810", preset: "repaired", step: 20, class: "x"},
		"a cost":                          {report: "hdds-17458", preset: "limit", step: 9, class: "dim"},
		"a declared step":                 {report: "hdds-17458", preset: "limit-paused", step: 5, class: "dim"},
		"a read refused during a lock":    {report: "hdds-17579", preset: "patched-linearizable", step: 12, class: "dim"},
		"a read refused before a flush":   {report: "hdds-17579", preset: "control-unflushed-patched", step: 12, class: "dim"},
		"the end of a cured run":          {report: "hdds-17458", preset: "patched", step: 30, class: "o"},
		"another fix that Check passes":   {report: "hdds-17458", preset: "ids-from-db", step: 27, class: "o"},
		"another fix that fails on Check": {report: "hdds-16810", preset: "limit-adopt", step: 30, class: "w"},
	} {
		entry := menuEntryOf(c.report, c.preset)
		path, query, _ := strings.Cut(entry.Href, "?")
		at, err := address.Parse(listed(), path, query)
		if err != nil {
			t.Fatal(err)
		}
		if at.Step != c.step {
			t.Errorf("%s: %s opens at step %d, want %d", name, c.preset, at.Step, c.step)
		}
		if entry.Result.Class != c.class {
			t.Errorf("%s: %s has the result %+v, want the class %q", name, c.preset, entry.Result, c.class)
		}
	}
}

// Without stored results, only a search could tell whether another fix passes by luck.
func TestUnsearchedFixIsNotGreen(t *testing.T) {
	s := engine.Find(scenarios.All(), "hdds-17458")
	s.Verdicts = ""
	s.ReportVerdicts = ""
	results := map[string]string{}
	for _, group := range placesOf(start(t, configOf(s))).Runs(s) {
		for _, item := range group.Items {
			results[item.Label] = item.Result.Class
		}
	}
	if got := results["ids-from-db"]; got != "" {
		t.Errorf("the other fix has a result of the class %q, want none", got)
	}
	if got, want := results["patched"], "o"; got != want {
		t.Errorf("the patch has a result of the class %q, want %q", got, want)
	}
}

func runNameOf(page string) string { return find(page, "#run-name > span").text() }

func TestBarNamesTheRun(t *testing.T) {
	for link, want := range map[string]string{
		"17458?k=3&p=report":               "Leader flushes first",
		"17458?v=om2.wait&k=3&p=report":    "Leader flushes first",
		"17458?v=oms.3&k=3&p=report":       "Leader flushes first, changed",
		"17458?p=patched":                  "Leader flushes first",
		"17458?v=om2.wait&p=control-plain": "No snapshot",
		"17458?p=naive":                    "Trust the delete marker",
		"17458?v=om2.wait&p=naive":         "Trust the delete marker, changed",
		"17458?v=crash.on&e=cx2&p=report":  "Your run",
		"17458?e=a2":                       "Your run",
		"17458":                            "Your run",
		"16804?p=lesson":                   "Short run: two containers",
		"17579?p=patched-linearizable":     "Read while a lock is held",
		// The menu offers this preset with another setting, which the reader has not changed.
		"17579?v=reads.leader-only&p=linearizable": "Linearizable read",
		"17579?v=reads.any&p=linearizable":         "Linearizable read, changed",
	} {
		if got := runNameOf(read(t, "/s/hdds-"+link)); got != want {
			t.Errorf("the run of %s is called %q, want %q", link, got, want)
		}
	}
}

func TestOfferedSettingIsNotCountedAsChanged(t *testing.T) {
	for link, want := range map[string]bool{
		"/s/hdds-17579?v=reads.leader-only&p=linearizable": false,
		"/s/hdds-17579?v=reads.any&p=linearizable":         true,
	} {
		settings := mustFind(t, read(t, link), "#settings")
		if got := settings.find("b[aria-hidden]").text() == "1"; got != want {
			t.Errorf("%s counts a changed setting: %v, want %v", link, got, want)
		}
	}
}

// A model that sets no group may have been written when a label could name a result.
func TestTitlesOfAModelWithoutGroups(t *testing.T) {
	s := engine.Find(scenarios.All(), "hdds-17458")
	for i := range s.Presets {
		s.Presets[i].Group = 0
		s.Presets[i].Label = map[string]string{"reverse": "om2 keeps the bucket"}[s.Presets[i].Name]
	}
	site := start(t, configOf(s))
	for query, want := range map[string]string{
		"p=report":                      "The ticket’s run",
		"v=om1.wait.om2.wait&p=report":  "The ticket’s run",
		"p=patched":                     "The patched run",
		"p=limit":                       "A limitation",
		"v=om1.shipped&p=limit":         "A limitation, changed",
		"p=reverse":                     "om2 keeps the bucket",
		"v=om1.wait.om2.wait&p=reverse": "om2 keeps the bucket, changed",
	} {
		if got := runNameOf(body(t, get(site, "/s/hdds-17458?"+query))); got != want {
			t.Errorf("the run of %s is called %q, want %q", query, got, want)
		}
	}
}
