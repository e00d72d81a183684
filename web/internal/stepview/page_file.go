package stepview

import (
	"slices"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/sentences"
	"interleave/engine/stage"
	"interleave/engine/whatif"
	"interleave/web/internal/page"
	"interleave/web/internal/places"
)

// buildFile fills the page of an opened file: a trace, a log or a state graph.
func (p *Page) buildFile() {
	r := p.Run
	s := r.addr.Scenario
	p.position = newPosition(r)
	p.buildFileBar(s.Switches) // the controls for its other settings are above the stage
	p.Query = newQuery(r)
	p.Next = newNextEvents(r, fillEventEffects)
	p.linkEventsToVotes()
	p.Tabs.add(tab{"listed", "Steps", func() templ.Component { return stepListView(newStepList(r)) }})

	told := r.bareNarrative().Banner(r.Stage())
	p.setHeadline(told.Text, bannerVerdict(told))
	p.Headline.SkipReason = told.Skipped

	drawn, o := stageCopyAndOptions(r)
	o.OmitsEdits = true
	o.Since = func(n int) templ.Component { return lastChangeLink(r.addr.Step, n) }
	if s.Origin == engine.OriginGraph {
		addEventButtons(r, p.Next, &drawn, &o)
		p.buildGraph()
	} else {
		p.buildRecording()
	}
	o.Tools = filterVariables(r, &drawn)
	p.Stage = singleStage(drawn.Render(o), stage.TreeLegend(true))
	p.File = newFile(r)
}

// buildRecording adds the main button and the tabs of a trace or a log, which has only one run.
func (p *Page) buildRecording() {
	r := p.Run
	p.Tabs.add(p.valuesTab())
	if r.addr.Scenario.Origin.HasRules() {
		p.Tabs.add(p.rulesTab())
	}
	switch first := r.firstViolationStep(); {
	case r.offers(withWayToPair):
		p.Headline.addButton("main-button", "Compare versions", r.otherPairViewLink(""))
	case first > r.addr.Step:
		p.Headline.addButton("main-button", "Watch it fail", page.Link{Href: r.places.Href(r.addr.At(first)) + places.WatchFragment})
	}
	p.Tabs.add(p.stepsTab("Details"))
}

// buildGraph adds the main button and the tabs of a state graph, which has no rules, but may have
// several versions.
func (p *Page) buildGraph() {
	r := p.Run
	s := r.addr.Scenario
	if v, ok := whatif.CommonVersion(r.setup); ok && len(s.Switches[0].Choices) > 1 {
		p.Heading += ", " + v.Title
		p.Bar.Report.Title = p.Heading
	}
	versions := compareGraphVersions(r)
	if i := slices.IndexFunc(versions, func(v Version) bool { return !v.Current }); i >= 0 {
		p.Headline.addButton("main-button", "Compare with "+versions[i].Title, versions[i].beside)
		if v := &p.Headline.Verdict; r.addr.Step > 0 && v.Step < 0 {
			v.More = versions[i].Says
		}
	}
	if r.addr.Step > 0 { // without "Step 3 of 9", since a graph has no fixed number of steps
		p.Announcement = page.Announcement(p.Headline.Text+".", changeSummary(r), p.Headline.Verdict.Key)
	} else {
		p.Announcement = p.Headline.Verdict.Key
	}
	p.Tabs.add(p.valuesTab(), p.stepsTab("Details"))
	if len(versions) > 0 {
		p.Tabs.add(tab{"why", "Versions", func() templ.Component { return versionList(versions) }})
	}
}

// buildFileBar sets p's heading and top bar for one or two runs of an opened file.
// settings are the switches for the bar's settings menu.
func (p *Page) buildFileBar(settings []engine.Switch) {
	p.Heading = p.Run.addr.Scenario.Issue
	p.Bar = newBar(p.Runs, page.Report{Title: p.Heading}, settings)
}

// compareGraphVersions returns a Version for each state graph of an opened file, with a sentence on
// where r's events first behave differently in it. It returns nil if there are fewer than two
// graphs.
func compareGraphVersions(r *Run) []Version {
	var all []Version
	for _, v := range whatif.Versions(r.setup) {
		all = append(all, newVersion(r, v, describeGraphDifference(r, v)))
	}
	if len(all) < 2 {
		return nil
	}
	return all
}

// describeGraphDifference replays r up to the step shown in the state graph v, and returns a
// sentence on the first difference, or that there is none. It returns "" if v is r's own graph.
func describeGraphDifference(r *Run, v whatif.Version) string {
	if v.Current {
		return ""
	}
	d, differs := r.replays.Pair(r.setup, v.Setup, r.addr.Schedule[:r.addr.Step]).First()
	switch {
	case d.Missed == "b":
		return sentences.InVersion(v.Title, sentences.NotThere(d.Step))
	case differs:
		return r.bareNarrative().DescribeDifference(d, "In "+v.Title)
	}
	return sentences.InVersion(v.Title, sentences.SameRun)
}
