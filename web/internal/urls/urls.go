// Package urls builds the URL of every page, and the frame around each page. All links, forms and redirects
// go through it, so they stay under the base path.
package urls

import (
	"fmt"
	"net/url"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/claim"
	"interleave/engine/teach/walkthrough"
	"interleave/static"
	"interleave/web/internal/page"
)

// URLs builds the URLs of a server.
type URLs struct {
	Build string        // identifies this build of the program
	Files static.Assets // the scripts and style sheets that pages load
	// Executable is what a reader types to run this program.
	Executable string
	// Hosting says whether a server delivers the pages.
	Hosting page.Hosting

	prefix       string                          // the base path, without its last slash
	presets      map[string]presetIndex          // by scenario id
	walkthroughs map[string]walkthrough.Contents // by scenario id; an entry has no chapters if its file cannot be read
	course       []walkthrough.CoursePart
	lectures     []*walkthrough.Lecture
	reports      []*engine.Scenario
}

// ownExecutable is the Executable of Interleave itself, as opposed to the program of another module.
const ownExecutable = "viz"

// New returns the URLs of the scenarios, with all URLs below prefix. A preset is replayed when
// a page first needs it, and note is called if the model fails then.
func New(prefix string, scenarios []*engine.Scenario, note func(*engine.Panic)) *URLs {
	p := &URLs{
		prefix:       prefix,
		Executable:   ownExecutable,
		Files:        static.Load(),
		presets:      map[string]presetIndex{},
		walkthroughs: map[string]walkthrough.Contents{},
	}
	p.course = walkthrough.Course(scenarios)
	p.lectures = walkthrough.Lectures(scenarios)
	p.reports = scenarios
	for _, s := range scenarios {
		if walkthrough.Has(s) {
			p.walkthroughs[s.ID], _ = walkthrough.Open(s) // a chapter's page reports the error
		}
		p.presets[s.ID] = p.newPresetIndex(s, note)
	}
	return p
}

// Path returns a path below the base path.
func (p *URLs) Path(path string) string { return p.prefix + path }

// Assets returns the scripts and style sheets.
func (p *URLs) Assets() static.Assets { return p.Files }

// Href returns the URL of a step.
func (p *URLs) Href(a address.Address) string { return p.Path(a.String()) }

// ReportRun returns the address at which the report's own run opens, if the scenario has one.
func (p *URLs) ReportRun(s *engine.Scenario) (a address.Address, ok bool) {
	return p.Preset(s, engine.ReportPresetName)
}

// FailurePicturePath returns where a static site has the picture of a scenario's [PictureRun].
func FailurePicturePath(s *engine.Scenario) string { return "/static/" + s.ID + ".png" }

// WatchFragment makes the script play a run from its start to the step of the address.
const WatchFragment = "#watch"

// Watch returns the URL that plays the [PictureRun] up to its violation, or "" if there is none.
func (p *URLs) Watch(s *engine.Scenario) string {
	a, ok := PictureRun(p, s)
	if !ok {
		return ""
	}
	return p.Href(a) + WatchFragment
}

// HasWalkthrough reports whether a scenario has a walkthrough.
func (p *URLs) HasWalkthrough(s *engine.Scenario) bool {
	_, has := p.walkthroughs[s.ID]
	return has
}

// Contents lists the chapters of a walkthrough.
func (p *URLs) Contents(s *engine.Scenario) walkthrough.Contents { return p.walkthroughs[s.ID] }

// ContentsAt lists the chapters of the walkthrough or the primer that an address belongs to.
func ContentsAt(p *URLs, at address.Chapter) walkthrough.Contents {
	if walkthrough.InPrimer(at) {
		primer, _ := walkthrough.OpenPrimer(at.Scenario) // a chapter's page reports the error
		return primer
	}
	return p.walkthroughs[at.Scenario.ID]
}

// FirstChapterURL returns the URL of the first chapter.
func (p *URLs) FirstChapterURL(s *engine.Scenario) string {
	abouts := p.walkthroughs[s.ID].Abouts
	if len(abouts) == 0 {
		return p.Path(address.Chapter{Scenario: s, N: 1}.String()) // its page says what is wrong with the file
	}
	return p.Path(address.Chapter{Scenario: s, Name: abouts[0].Name}.String())
}

// Notes returns the URL of the speaker's notes.
func (p *URLs) Notes(s *engine.Scenario) string { return p.Path("/s/" + s.ID + "/notes") }

// About returns the URL of the report page.
func (p *URLs) About(s *engine.Scenario) string { return p.Path("/s/" + s.ID + "/about") }

// Challenges returns the URL of the list of challenges.
func (p *URLs) Challenges(s *engine.Scenario) string { return p.Path("/s/" + s.ID + "/challenge") }

// Failures returns the URL of the table of failures on Check.
func (p *URLs) Failures(s *engine.Scenario) string { return p.Check(s.Default()) + "#failures" }

// Claim returns the URL of a claim on the report page.
func (p *URLs) Claim(s *engine.Scenario, c claim.Claim) string { return p.About(s) + "#" + c.ID }

// Check returns the URL of a setup's check page.
func (p *URLs) Check(setup engine.Setup) string {
	return p.Path(address.Of(setup.Scenario(), setup, nil).Check())
}

// Title returns the title of a chapter, or "" if it is unknown.
func (p *URLs) Title(at address.Chapter) string {
	if lecture, i := walkthrough.FindStop(p.lectures, at); i >= 0 {
		return lecture.Stops[i].Title
	}
	c := ContentsAt(p, at)
	if i, _ := walkthrough.Find(c.Abouts, at); i >= 0 && i < len(c.Chapters) {
		return c.Chapters[i]
	}
	return ""
}

// Beside returns the URL of a subpage of a step, such as "why".
func (p *URLs) Beside(a address.Address, name string) string {
	return p.Path(address.With("/s/"+a.Scenario.ID+"/"+name, a.AtStep(a.Step).Query()))
}

// Asking returns the URL that asks a question at an address.
func (p *URLs) Asking(a address.Address, question string) string {
	fields, _ := url.ParseQuery(a.Asking("", 0).Query()) // the query of an address is always valid
	fields.Set("to", fmt.Sprint("ask.", a.AskFrom))
	fields.Set("ask", question)
	return p.Path(a.Page() + "/go?" + fields.Encode())
}

// Frame returns the frame of a page, with additional style sheets.
func (p *URLs) Frame(title string, sheets ...string) page.Frame {
	f := page.Frame{
		Title:      title,
		Home:       p.Path("/"),
		Tokens:     p.assetURL("tokens.css"),
		Print:      p.assetURL("print.css"),
		Icon:       p.assetURL("icon.svg"),
		Theme:      p.assetURL("theme.js"),
		Hosting:    p.Hosting,
		SiteScript: p.assetURL("site.js"),
		LoadGuard:  p.assetURL("incomplete.js"),
		Build:      p.Build,
		Script:     p.assetURL("app.js"),
		Socket:     p.Path("/ws"),
		Keys:       strings.Join(address.Moving(), " "),
		Help:       p.Path("/help"),
	}
	if p.Hosting == page.Written {
		sheets = append(slices.Clip(sheets), "site.css")
	}
	for _, sheet := range append([]string{"stage.css"}, sheets...) {
		f.Sheets = append(f.Sheets, p.assetURL(sheet))
	}
	return f
}

func (p *URLs) assetURL(name string) string { return p.Path(p.Files.Path(name)) }

// Trimmed removes the base path, and reports whether path was below it.
func (p *URLs) Trimmed(path string) (rest string, ok bool) {
	rest, ok = strings.CutPrefix(path, p.prefix)
	return rest, ok && strings.HasPrefix(rest, "/")
}
