package stepview

import (
	"encoding/base64"
	"slices"
	"strings"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/fix"
	"interleave/engine/sentences"
	"interleave/engine/whatif"
	"interleave/web/internal/page"
	"interleave/web/internal/places"
)

// buildFile fills the page of an opened file: a trace, a log or a state graph.
func (p *Page) buildFile() {
	u, s := p.Run, p.a.Scenario
	p.frameFile()
	p.Settings, p.Presents, p.Searches = s.Switches, true, true // its other settings stand above the stage
	p.Timeline = newTimeline(u)
	p.Headline, p.SkipReason = u.fileHeadline(), u.skipReason()
	p.offerQuery()
	p.listEvents()
	p.Boards = u.boards(u.values(u.lastChangesOnStage()))

	drawn, o := u.controlledStage(u.versionControls)
	o.Attrs, o.OmitsEdits, o.Since = u.askAttrs, true, u.sinceLink
	if s.Origin == engine.OriginGraph {
		p.addEvents(u, &drawn, &o)
		p.buildGraph()
	} else {
		p.buildRecording()
	}
	o.Tools = u.siftVariables(&drawn)
	p.Body = fileStage(p, drawn.Render(o))
	p.addQueryTab()
}

// buildRecording fills what a trace or a log has: one run, and no other order.
func (p *Page) buildRecording() {
	u := p.Run
	p.setVerdict(u.ruleVerdict())
	p.Tabs = []tab{p.valuesTab()}
	if p.a.Scenario.Origin.HasRules() {
		p.Tabs = append(p.Tabs, p.rulesTab())
	}
	switch first := u.firstViolationStep(); {
	case u.a.Compares():
		p.addButton("main-button", "Compare both versions", u.look(""))
	case first > u.a.Step:
		p.addButton("main-button", "Watch it fail", page.Link{Href: u.places.Href(u.a.At(first)) + places.WatchFragment})
	}
	p.Tabs = append(p.Tabs, stepsTab(steps(p), u.recorder(), u.branches(), u.fileAction()))
}

// buildGraph fills what a state graph has: every order, no rules, and perhaps several versions.
func (p *Page) buildGraph() {
	u, s := p.Run, p.a.Scenario
	if v, ok := whatif.CommonVersion(u.setup); ok && len(s.Switches[0].Choices) > 1 {
		p.Heading += ", " + v.Title
		p.Report.Title = p.Heading
	}
	p.Versions, p.Verdict = u.graphVersions(), u.graphVerdict()
	if i := slices.IndexFunc(p.Versions, func(v Version) bool { return !v.Current }); i >= 0 {
		p.addButton("main-button", "Compare with "+p.Versions[i].Title, u.beside(p.Versions[i]))
		if u.a.Step > 0 && p.Verdict.Step < 0 {
			p.Verdict.More = p.Versions[i].Says
		}
	}
	p.Tone, p.Announcement = p.Verdict.Tone, page.Announcement(u.stepWords(), u.changed(), p.Verdict.Key)
	p.Tabs = []tab{p.valuesTab(), p.eventsTab(), stepsTab(steps(p), u.branches(), u.fileAction())}
	if len(p.Versions) > 0 {
		p.Tabs = append(p.Tabs, tab{"why", "Other versions", versionList(p)})
	}
}

// frameFile fills what stands around one or two runs of a file.
func (p *Page) frameFile() {
	s := p.a.Scenario
	p.Heading, p.Report = s.Issue, page.Report{Title: s.Issue}
	p.Header, p.Menus, p.CanPlay = header(p), templ.NopComponent, true
	p.Settings, p.OpenTab = s.Choosable(), "steps"
}

// fileHeadline says what has just happened.
func (u *Run) fileHeadline() string {
	if u.a.Step == 0 {
		return u.headline()
	}
	return strings.TrimSuffix(u.stepWords(), ".")
}

// stepWords are the step as a sentence; empty at the start. The step of a file has a number there.
func (u *Run) stepWords() string {
	s, n := u.a.Scenario, u.a.Step
	switch {
	case n == 0:
		return ""
	case s.Origin.CanBranch() || n >= len(s.Numbers):
		return sentences.Step(n, u.Sentence())
	case s.Origin == engine.OriginLog:
		return sentences.Logged(n, s.Numbers[n], u.Sentence())
	}
	return sentences.Recorded(n, s.Numbers[n], u.Sentence())
}

// graphVerdict returns the headline for a state graph. It never says that all is well, because
// only the checker's finding is known.
func (u *Run) graphVerdict() Verdict {
	if v, ok := u.analysis.ViolationAt(u.a.Step); ok {
		return newVerdict(fix.Bad, v.Reason+".")
	}
	v := Verdict{Key: sentences.Choose, More: sentences.Judged(u.a.Scenario.Graph), Step: u.firstViolationStep()}
	if can, _ := u.trace.Next(u.a.Step); len(can) == 0 {
		v.Key, v.More = u.endSentence(), ""
	}
	switch {
	case v.Step > u.a.Step:
		v.Tone, v.Mark, v.More = fix.Warning, fix.Warning.Mark(), sentences.BreaksAt(v.Step)
	case v.Step >= 0:
		v.Tone, v.Mark, v.More = fix.Warning, fix.Warning.Mark(), sentences.Broke(v.Step)
	}
	return v
}

// graphVersions says where the run differs in each state graph, if the file has several.
func (u *Run) graphVersions() []Version {
	var all []Version
	for _, v := range whatif.Versions(u.setup) {
		all = append(all, Version{Version: v, Says: u.graphDifference(v)})
	}
	if len(all) < 2 {
		return nil
	}
	return all
}

// graphDifference says where the run differs in another state graph.
func (u *Run) graphDifference(v whatif.Version) string {
	if v.Current {
		return ""
	}
	d, differs := u.replays.Pair(u.setup, v.Setup, u.a.Schedule[:u.a.Step]).First()
	switch {
	case d.Missed == "b":
		return sentences.InVersion(v.Title, sentences.NotThere(d.Step))
	case differs:
		return d.Says(u.a.Scenario, "In "+v.Title)
	}
	return sentences.InVersion(v.Title, sentences.SameRun)
}

// lastChangesOnStage returns, by cell, the step that last changed it. The stage of a file knows
// that without comparing the views of all steps.
func (u *Run) lastChangesOnStage() map[string]int {
	last := map[string]int{}
	for _, node := range u.Stage().Scene.Nodes {
		for _, place := range node.Places {
			if len(place.Cells) == 1 {
				last[place.Cells[0]] = max(last[place.Cells[0]], place.Tree.Since)
			}
		}
	}
	return last
}

// picture is the state as its specification draws it, as the address of an image: nothing in it can run.
func (u *Run) picture() string {
	return "data:image/svg+xml;base64," + base64.StdEncoding.EncodeToString([]byte(u.after.Picture))
}
