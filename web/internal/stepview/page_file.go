package stepview

import (
	"slices"
	"strings"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/fix"
	"interleave/engine/sentences"
	"interleave/engine/stage"
	"interleave/engine/whatif"
	"interleave/web/internal/page"
	"interleave/web/internal/places"
)

// buildFile fills the page of an opened file: a trace, a log or a state graph.
func (p *Page) buildFile() {
	u, s := p.Run, p.Run.addr.Scenario
	u.isAskable = !u.addr.Compares()
	p.position = newPosition(u)
	p.buildFileBar(s.Switches) // its other settings stand above the stage
	p.Query, p.Next = newQuery(u), newNextEvents(u, describeEvent)

	drawn, o := stageWithControls(u)
	o.OmitsEdits, o.Since = true, func(n int) templ.Component { return lastChangeLink(u.addr.Step, n) }
	if s.Origin == engine.OriginGraph {
		addEventButtons(u, p.Next, &drawn, &o)
		p.buildGraph()
	} else {
		p.buildRecording()
	}
	o.Tools = filterVariables(u, &drawn)
	p.Stage, p.File = singleStage(drawn.Render(o), stage.TreeLegend(true)), newFile(u)
	p.Headline.SkipReason = skipReason(u)
}

// buildRecording fills what a trace or a log has: one run, and no other order.
func (p *Page) buildRecording() {
	u := p.Run
	p.setHeadline(fileHeadline(u), ruleVerdict(u))
	p.Tabs.add(p.valuesTab())
	if u.addr.Scenario.Origin.HasRules() {
		p.Tabs.add(p.rulesTab())
	}
	switch first := u.firstViolationStep(); {
	case u.addr.Compares():
		p.Headline.addButton("main-button", "Compare both versions", u.pairViewLink(""))
	case first > u.addr.Step:
		p.Headline.addButton("main-button", "Watch it fail", page.Link{Href: u.places.Href(u.addr.At(first)) + places.WatchFragment})
	}
	p.Tabs.add(p.fileStepsTab())
}

// buildGraph fills what a state graph has: every order, no rules, and perhaps several versions.
func (p *Page) buildGraph() {
	u, s := p.Run, p.Run.addr.Scenario
	if v, ok := whatif.CommonVersion(u.setup); ok && len(s.Switches[0].Choices) > 1 {
		p.Heading += ", " + v.Title
		p.Bar.Report.Title = p.Heading
	}
	versions := graphVersions(u)
	p.setHeadline(fileHeadline(u), graphVerdict(u))
	if i := slices.IndexFunc(versions, func(v Version) bool { return !v.Current }); i >= 0 {
		p.Headline.addButton("main-button", "Compare with "+versions[i].Title, versions[i].beside)
		if v := &p.Headline.Verdict; u.addr.Step > 0 && v.Step < 0 {
			v.More = versions[i].Says
		}
	}
	p.Announcement = page.Announcement(stepSentence(u), changeSummary(u), p.Headline.Verdict.Key)
	p.Tabs.add(p.valuesTab(), p.fileStepsTab())
	if len(versions) > 0 {
		p.Tabs.add(tab{"why", "Other versions", func() templ.Component { return versionList(versions) }})
	}
}

func (p *Page) fileStepsTab() tab {
	return p.stepsTab(func(s *Steps) {
		u := p.Run
		if s.branches = newBranchList(u); u.addr.Step > 0 {
			s.action = new(u.trace.Event(u.addr.Step).Source)
		}
	})
}

// buildFileBar fills the heading and the bar for one or two runs of a file.
func (p *Page) buildFileBar(settings []engine.Switch) {
	p.Heading = p.Run.addr.Scenario.Issue
	p.Bar, p.Tabs.open = newBar(p.Runs, p.position, page.Report{Title: p.Heading}, settings), "steps"
}

// fileHeadline returns the headline for the step shown of an opened file.
func fileHeadline(u *Run) string {
	if u.addr.Step == 0 {
		return eventHeadline(u)
	}
	return strings.TrimSuffix(stepSentence(u), ".")
}

// stepSentence returns the step as a sentence; empty at the start. The step of a file has a number
// there.
func stepSentence(u *Run) string {
	s, n := u.addr.Scenario, u.addr.Step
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
func graphVerdict(u *Run) Verdict {
	if v, ok := u.analysis.ViolationAt(u.addr.Step); ok {
		return newVerdict(fix.Bad, v.Reason+".")
	}
	v := Verdict{Key: sentences.Choose, More: sentences.Judged(u.addr.Scenario.Graph), Step: u.firstViolationStep()}
	if can, _ := u.trace.Next(u.addr.Step); len(can) == 0 {
		v.Key, v.More = noNextEventSentence(u), ""
	}
	switch {
	case v.Step > u.addr.Step:
		v.Tone, v.Mark, v.More = fix.Warning, fix.Warning.Mark(), sentences.BreaksAt(v.Step)
	case v.Step >= 0:
		v.Tone, v.Mark, v.More = fix.Warning, fix.Warning.Mark(), sentences.Broke(v.Step)
	}
	return v
}

// graphVersions returns each state graph of a file as a version, with where the run differs in it.
// It returns nil if there is only one.
func graphVersions(u *Run) []Version {
	var all []Version
	for _, v := range whatif.Versions(u.setup) {
		all = append(all, newVersion(u, v, describeGraphDifference(u, v)))
	}
	if len(all) < 2 {
		return nil
	}
	return all
}

// describeGraphDifference returns where the run differs in another state graph.
func describeGraphDifference(u *Run, v whatif.Version) string {
	if v.Current {
		return ""
	}
	d, differs := u.replays.Pair(u.setup, v.Setup, u.addr.Schedule[:u.addr.Step]).First()
	switch {
	case d.Missed == "b":
		return sentences.InVersion(v.Title, sentences.NotThere(d.Step))
	case differs:
		return d.Says(u.addr.Scenario, "In "+v.Title)
	}
	return sentences.InVersion(v.Title, sentences.SameRun)
}
