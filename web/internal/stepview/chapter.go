package stepview

import "interleave/web/internal/page"

// Chapter returns what the page of a chapter shares with the step page of its state. link is the
// whole address of the chapter.
func (u *Run) Chapter(link string, short page.ShortForm) page.Chapter {
	s := u.a.Scenario
	return page.Chapter{
		Frame: u.places.Frame(pageTitle(u), steppingSheets...), Issue: s.Issue, Heading: s.Title,
		Form: u.form(), Share: u.Share(link, short), Step: u.a.Step, Length: u.trace.Len(), Menus: runsMenu(newRunList(u)),
	}
}
