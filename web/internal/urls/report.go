package urls

import (
	"slices"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/compare"
	"interleave/web/internal/page"
)

// PictureRun returns the address of the failure in the run that introduces a report. That run is the first of
// these presets that the scenario has: "lesson", "shortest", or the report's own run.
func PictureRun(p *URLs, s *engine.Scenario) (a address.Address, ok bool) {
	if a, ok = p.Preset(s, firstLook(s)); ok {
		return a, true
	}
	return p.ReportRun(s)
}

// firstLook returns the name of the short run that introduces a report in place of its own run, or "".
func firstLook(s *engine.Scenario) string {
	for _, name := range []string{"lesson", "shortest"} {
		if slices.ContainsFunc(s.Presets, func(p engine.Preset) bool { return p.Name == name }) {
			return name
		}
	}
	return ""
}

// FirstRun returns the start of the [PictureRun], or the empty run if there is no such run.
func FirstRun(p *URLs, s *engine.Scenario) address.Address {
	if a, ok := PictureRun(p, s); ok {
		return a.AtStep(0)
	}
	return address.Of(s, s.Default(), nil)
}

// Reach returns what decides who can open a link to a scenario. The caller adds Alone, which depends on the request.
func Reach(p *URLs, s *engine.Scenario) page.Reach {
	// Another module has its own program, and the results of a report are current only while its model is unchanged.
	isBuiltIn := p.Executable == ownExecutable && s.VerdictsAreCurrent && !s.Draft
	return page.Reach{IsStatic: p.Hosting != page.Server, OfFile: s.FromFile(), IsBuiltIn: isBuiltIn}
}

// Report returns what the navigation bar shows on a page of a setup. Each link leads to the beginning of its
// section, unless the map here has another URL for that section.
func Report(p *URLs, setup engine.Setup, current page.Section, here map[page.Section]string) page.Report {
	s := setup.Scenario()
	if s.FromFile() {
		return page.Report{Issue: s.Issue}
	}
	r := page.Report{Issue: s.Issue, IssueURL: s.URL, Title: s.Title, Current: current}
	add := func(section page.Section, href string) {
		if here[section] != "" {
			href = here[section]
		}
		r.Sections = append(r.Sections, page.NavLink{Label: string(section), Href: href})
	}
	if report, ok := p.ReportRun(s); ok {
		add(page.SectionStep, p.Href(report.AtStep(0)))
	} else {
		add(page.SectionStep, p.Path("/s/"+s.ID))
	}
	if p.HasWalkthrough(s) {
		add(page.SectionWalkthrough, p.FirstChapterURL(s))
	}
	add(page.SectionCheck, p.Check(p.caseToCheck(setup)))
	add(page.SectionReport, p.About(s))
	return r
}

// caseToCheck returns the setup that the tab Check opens. Usually that is the given setup. But a reader who
// has only watched the ticket's run, unpatched or patched, has not chosen a setup. That reader gets the
// default setup, for which Check shows the table.
func (p *URLs) caseToCheck(setup engine.Setup) engine.Setup {
	s := setup.Scenario()
	report, _ := p.ReportRun(s)
	shown, _ := PictureRun(p, s)
	for _, run := range []address.Address{report, shown} {
		if run.Scenario == nil {
			continue
		}
		if patched, _ := compare.WithRole(run.Setup, engine.SetupPatched); setup == run.Setup || setup == patched {
			return s.Default()
		}
	}
	return setup
}
