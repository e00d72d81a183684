// Package places builds the URL of every page, and the frame around each page. All links, forms and redirects
// go through it, so they stay under the base path.
package places

import (
	"fmt"
	"net/url"
	"slices"
	"strings"
	"sync"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/engine/fix"
	"interleave/engine/walk"
	"interleave/static"
	"interleave/web/internal/page"
	"interleave/web/internal/setupwords"
)

// Places builds the URLs of a server. Its exported methods are also methods of web.Site, so their
// names and signatures must stay.
type Places struct {
	Build string        // identifies this build of the program
	Files static.Assets // the scripts and style sheets that pages load
	// Executable is what a reader types to run this program.
	Executable string
	// Hosting says whether a server delivers the pages.
	Hosting page.Hosting

	prefix  string                        // path under which visitors reach it, without its last slash
	presets map[string]func() presetIndex // by scenario id; each is built at its first use
	walks   map[string]walk.Contents      // by scenario id; without chapters: its file cannot be read
	course  []walk.Lesson
	reports []*engine.Scenario
}

// New returns the Places of the scenarios, with all URLs below prefix. A scenario's presets are replayed when
// a page first needs them, and note is called if the model fails then.
func New(prefix string, scenarios []*engine.Scenario, note func(*engine.Failure)) *Places {
	p := &Places{prefix: prefix, Executable: "viz", Files: static.Load(), presets: map[string]func() presetIndex{}, walks: map[string]walk.Contents{}}
	p.course, p.reports = walk.Course(scenarios), scenarios
	for _, s := range scenarios {
		if walk.Has(s) {
			p.walks[s.ID], _ = walk.Open(s) // the page of a chapter has the error
		}
		p.presets[s.ID] = sync.OnceValue(func() presetIndex { return p.indexPresets(s, note) })
	}
	return p
}

// presetIndex has the addresses of a scenario's presets, by name, and their menu.
type presetIndex struct {
	starts map[string]address.Address
	harms  map[string]address.Address // of known limits that do harm, with as much of the tail as that takes
	menu   []page.MenuGroup
}

// presetIndexOf returns the index of a scenario, which is empty for an opened file.
func (p *Places) presetIndexOf(s *engine.Scenario) presetIndex {
	if build, ok := p.presets[s.ID]; ok {
		return build()
	}
	return presetIndex{}
}

// indexPresets replays the presets of s to build their menu and to find the step at which each preset opens.
// A preset opens at the step that brokenStep returns, with the remaining events still ahead. If there is no
// such step, it opens at its end. If the model fails, it opens at its start.
func (p *Places) indexPresets(s *engine.Scenario, note func(*engine.Failure)) presetIndex {
	index := presetIndex{starts: map[string]address.Address{}, harms: map[string]address.Address{}}
	all := []page.MenuGroup{{Title: "The bug"}, {Title: "Orders that do not fail"}, {Title: "The patch at work"}, {Title: "Limits of the patch"}, {Title: "Partial upgrades and other versions"}}
	for _, preset := range s.Presets {
		setup, events, err := s.Preset(preset.Name)
		if err != nil {
			panic(err) // a scenario that is ready has read it
		}
		a, fails := address.Of(s, setup, events), false
		a.Preset = preset.Name
		if f := engine.Contain(func() {
			run := analysis.NewAccount(analysis.Replaying(), a)
			if preset.IsLimit() {
				index.recordHarmAddress(a, run)
			}
			if step, ok := brokenStep(run, preset); ok {
				a, fails = a.At(step), true
			} else if fix.Breaks(engine.Replay(setup.Machine(), events), preset.Headline) == fix.Yes {
				fails = true // it breaks when the run goes on, or nobody promises the rule
			}
		}); f != nil {
			note(f.In(s.ID))
			a = a.At(0)
		}
		group := groupOfRun(preset, setup, fails)
		index.starts[preset.Name] = a
		item := page.MenuItem{Label: preset.Name, Note: setupwords.Ticket(preset.Title), Tag: preset.Tag(), Href: p.Href(a)}
		all[group].Items = append(all[group].Items, item)
	}
	index.menu = slices.DeleteFunc(all, func(g page.MenuGroup) bool { return g.Items == nil })
	return index
}

// groupOfRun returns the index of a preset's group in the menu.
func groupOfRun(preset engine.Preset, setup engine.Setup, fails bool) int {
	const bug, harmless, patchAtWork, limit, other = 0, 1, 2, 3, 4
	patched, _ := compare.WithRole(setup, engine.SetupPatched)
	_, hasPatch := setup.Scenario().Patched()
	switch isPatched := hasPatch && setup == patched; {
	case preset.IsLimit(), isPatched && fails:
		return limit
	case isPatched:
		return patchAtWork
	case !isShipped(setup):
		return other
	case fails:
		return bug
	}
	return harmless
}

// isShipped reports whether every component runs the version that shipped.
func isShipped(u engine.Setup) bool {
	return !slices.ContainsFunc(u.Scenario().Switches, func(sw engine.Switch) bool { return sw.Version && !u.Is(sw.Key, sw.Choices[0].Key) })
}

// Path returns a path below the base path.
func (p *Places) Path(path string) string { return p.prefix + path }

// Assets returns the scripts and style sheets.
func (p *Places) Assets() static.Assets { return p.Files }

// Href returns the URL of a step.
func (p *Places) Href(a address.Address) string { return p.Path(a.String()) }

// Preset returns the address at which a preset opens, if the scenario has it.
func (p *Places) Preset(s *engine.Scenario, name string) (a address.Address, ok bool) {
	a, ok = p.presetIndexOf(s).starts[name]
	return a, ok
}

// ReportRun returns the address at which the report's own run opens, if the scenario has one.
func (p *Places) ReportRun(s *engine.Scenario) (a address.Address, ok bool) {
	return p.Preset(s, engine.ReportPresetName)
}

// FailurePicturePath returns where a static site has the picture of a scenario's [PictureRun].
func FailurePicturePath(s *engine.Scenario) string { return "/static/" + s.ID + ".png" }

// WatchFragment makes the script play a run from its start to the step of the address.
const WatchFragment = "#watch"

// Watch returns the URL that plays the [PictureRun] up to its violation, or "" if there is none.
func (p *Places) Watch(s *engine.Scenario) string {
	a, ok := PictureRun(p, s)
	if !ok {
		return ""
	}
	return p.Href(a) + WatchFragment
}

// Compared returns the address of a preset beside its patched or shipped counterpart, if it has
// one.
func (p *Places) Compared(s *engine.Scenario, name string) (a address.Address, ok bool) {
	if a, ok = p.Preset(s, name); !ok {
		return a, false
	}
	other := compare.Counterpart(a.Setup)
	return a.Beside(other.Setup), other.Exists()
}

// Runs returns the presets of a scenario, grouped by version and by whether they break a rule.
func (p *Places) Runs(s *engine.Scenario) []page.MenuGroup { return p.presetIndexOf(s).menu }

// HasWalk reports whether a scenario has a walkthrough.
func (p *Places) HasWalk(s *engine.Scenario) bool {
	_, has := p.walks[s.ID]
	return has
}

// Contents lists the chapters of a walkthrough.
func (p *Places) Contents(s *engine.Scenario) walk.Contents { return p.walks[s.ID] }

// ContentsAt lists the chapters of the walkthrough or the primer that an address belongs to.
func ContentsAt(p *Places, at address.Chapter) walk.Contents {
	if walk.InPrimer(at) {
		primer, _ := walk.OpenPrimer(at.Scenario) // the page of a chapter has the error
		return primer
	}
	return p.walks[at.Scenario.ID]
}

// FirstChapter returns the first chapter of a walkthrough, or of its short version.
func (p *Places) FirstChapter(s *engine.Scenario, short bool) address.Chapter {
	abouts := p.walks[s.ID].Abouts
	if i := slices.IndexFunc(abouts, func(a walk.About) bool { return a.Short }); short && i >= 0 {
		return address.Chapter{Scenario: s, Name: abouts[i].Name, Short: true}
	}
	if len(abouts) == 0 {
		return address.Chapter{Scenario: s, N: 1} // its page says what is wrong with the file
	}
	return address.Chapter{Scenario: s, Name: abouts[0].Name}
}

// Tour returns the URL of the first chapter.
func (p *Places) Tour(s *engine.Scenario, short bool) string {
	return p.Path(p.FirstChapter(s, short).String())
}

// Notes returns the URL of the speaker's notes.
func (p *Places) Notes(s *engine.Scenario) string { return p.Path("/s/" + s.ID + "/notes") }

// About returns the URL of the report page.
func (p *Places) About(s *engine.Scenario) string { return p.Path("/s/" + s.ID + "/about") }

// Challenges returns the URL of the list of challenges.
func (p *Places) Challenges(s *engine.Scenario) string { return p.Path("/s/" + s.ID + "/challenge") }

// Claim returns the URL of a claim on the report page.
func (p *Places) Claim(s *engine.Scenario, c engine.Claim) string { return p.About(s) + "#" + c.ID }

// Check returns the URL of a setup's check page.
func (p *Places) Check(setup engine.Setup) string {
	return p.Path(address.Of(setup.Scenario(), setup, nil).Check())
}

// Title returns the title of a chapter, or "" if it is unknown.
func (p *Places) Title(at address.Chapter) string {
	c := ContentsAt(p, at)
	if i, _ := walk.Find(c.Abouts, at); i >= 0 && i < len(c.Chapters) {
		return c.Chapters[i]
	}
	return ""
}

// Beside returns the URL of a subpage of a step, such as "why".
func (p *Places) Beside(a address.Address, name string) string {
	return p.Path(address.With("/s/"+a.Scenario.ID+"/"+name, a.At(a.Step).Query()))
}

// Asking returns the URL that asks a question at an address.
func (p *Places) Asking(a address.Address, question string) string {
	fields, _ := url.ParseQuery(a.Asking("", 0).Query()) // the query of an address is always valid
	fields.Set("to", fmt.Sprint("ask.", a.AskFrom))
	fields.Set("ask", question)
	return p.Path(a.Page() + "/go?" + fields.Encode())
}

// Frame returns the frame of a page, with additional style sheets.
func (p *Places) Frame(title string, sheets ...string) page.Frame {
	f := page.Frame{
		Title: title, Home: p.Path("/"),
		Tokens: p.assetURL("tokens.css"), Print: p.assetURL("print.css"), Icon: p.assetURL("icon.svg"), Theme: p.assetURL("theme.js"),
		Hosting: p.Hosting, SiteScript: p.assetURL("site.js"),
		Build: p.Build, Script: p.assetURL("app.js"), Socket: p.Path("/ws"), Keys: strings.Join(address.Moving(), " "), Help: p.Path("/help"),
	}
	if p.Hosting == page.Written {
		sheets = append(slices.Clip(sheets), "site.css")
	}
	for _, sheet := range append([]string{"stage.css"}, sheets...) {
		f.Sheets = append(f.Sheets, p.assetURL(sheet))
	}
	return f
}

func (p *Places) assetURL(name string) string { return p.Path(p.Files.Path(name)) }

// Trimmed removes the base path, and reports whether path was below it.
func (p *Places) Trimmed(path string) (rest string, ok bool) {
	rest, ok = strings.CutPrefix(path, p.prefix)
	return rest, ok && strings.HasPrefix(rest, "/")
}
