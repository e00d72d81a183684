package places

import (
	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/compare"
	"interleave/web/internal/page"
)

// PictureRun returns the failure in the run for a first look: the preset "lesson", or else
// "shortest", or else that of the report.
func PictureRun(p *Places, s *engine.Scenario) (a address.Address, ok bool) {
	for _, name := range []string{"lesson", "shortest"} {
		if a, ok = p.Preset(s, name); ok {
			return a, true
		}
	}
	return p.ReportRun(s)
}

// FirstRun returns the start of that run, or else the empty run.
func FirstRun(p *Places, s *engine.Scenario) address.Address {
	if a, ok := PictureRun(p, s); ok {
		return a.At(0)
	}
	return address.Of(s, s.Default(), nil)
}

// Report returns what the bar shows on a page of a setup. The links lead to the beginning of each
// section, unless here gives another URL for it. It is no method, because web.Site would inherit it.
func Report(p *Places, setup engine.Setup, current page.Section, here map[page.Section]string) page.Report {
	s := setup.Scenario()
	if s.FromFile() {
		return page.Report{Issue: s.Issue}
	}
	r := page.Report{Issue: s.Issue, Title: s.Title, Current: current}
	add := func(section page.Section, href string) {
		if here[section] != "" {
			href = here[section]
		}
		r.Sections = append(r.Sections, page.NavLink{Label: string(section), Href: href})
	}
	if report, ok := p.ReportRun(s); ok {
		add(page.SectionStep, p.Href(report.At(0)))
	} else {
		add(page.SectionStep, p.Path("/s/"+s.ID))
	}
	if p.HasWalk(s) {
		add(page.SectionWalk, p.Tour(s, false))
	}
	add(page.SectionCheck, p.Check(p.caseToCheck(setup)))
	add(page.SectionReport, p.About(s))
	return r
}

// caseToCheck returns the setup for which the tab Check answers first. A reader who has only watched the ticket's
// run, unpatched or patched, has chosen none, and gets the table.
func (p *Places) caseToCheck(setup engine.Setup) engine.Setup {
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
