// Package places makes the address of every page and what stands around each:
// all links, forms and redirects go through it, so they stay under the base path.
package places

import (
	"fmt"
	"net/url"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/compare"
	"interleave/engine/walk"
	"interleave/static"
	"interleave/web/page"
)

// Places are the addresses of a server.
type Places struct {
	Build  string        // tells the program from another build
	Static static.Assets // that pages load
	prefix string        // path under which visitors reach it, without its last slash
	starts map[start]address.Address
	runs   map[string][]page.MenuGroup // by scenario id
	walks  map[string]walk.Contents    // by scenario id; without chapters: its file cannot be read
}

// New works out where presets are opened. It calls note when a model fails on the way.
func New(prefix string, scenarios []*engine.Scenario, note func(*engine.Failure)) *Places {
	p := &Places{prefix: prefix, Static: static.Load(), starts: map[start]address.Address{}, runs: map[string][]page.MenuGroup{}, walks: map[string]walk.Contents{}}
	for _, s := range scenarios {
		if walk.Has(s) {
			p.walks[s.ID], _ = walk.Open(s) // the page of a chapter has the error
		}
		p.openPresets(s, note)
	}
	return p
}

// start names a preset of a scenario.
type start struct{ scenario, preset string }

// openPresets opens each preset at the first step that breaks what it is about, or else any
// promised rule, with the rest still ahead. A preset that breaks none is opened at its end, and
// one in which the model fails at its start.
func (p *Places) openPresets(s *engine.Scenario, note func(*engine.Failure)) {
	all := []page.MenuGroup{{Title: "As shipped, and it breaks"}, {Title: "As shipped, and nothing breaks"}, {Title: "With other versions, and nothing breaks"}, {Title: "With other versions, and something still breaks"}}
	for _, preset := range s.Presets {
		setup, events, err := s.Preset(preset.Name)
		if err != nil {
			panic(err) // a scenario that is ready has read it
		}
		a, group := address.Of(s, setup, events), 1
		a.Preset = preset.Name
		if f := engine.Contain(func() {
			run := engine.Replay(setup.Machine(), events).Ended()
			n := compare.Breaks(run, preset.Headline)
			if n < 0 {
				n = compare.Breaks(run, "")
			}
			if n >= 0 {
				a, group = a.At(n), 0
			}
		}); f != nil {
			note(f.In(s.ID))
			a = a.At(0)
		}
		if !shipped(setup) {
			group = 3 - group
		}
		p.starts[start{s.ID, preset.Name}] = a
		item := page.MenuItem{Label: preset.Name, Note: preset.Title, Tag: preset.Tag(), Href: p.Href(a)}
		if both, ok := p.Compared(s, preset.Name); ok {
			item.Beside = p.Href(both)
		}
		all[group].Items = append(all[group].Items, item)
	}
	p.runs[s.ID] = slices.DeleteFunc(all, func(g page.MenuGroup) bool { return g.Items == nil })
}

// shipped reports whether every component runs the version that shipped.
func shipped(u engine.Setup) bool {
	return !slices.ContainsFunc(u.Scenario().Switches, func(sw engine.Switch) bool { return sw.Version && !u.Is(sw.Key, sw.Choices[0].Key) })
}

// Path is an address of this server.
func (p *Places) Path(path string) string { return p.prefix + path }

// Assets are the files that pages load.
func (p *Places) Assets() static.Assets { return p.Static }

// Href leads to a state.
func (p *Places) Href(a address.Address) string { return p.Path(a.String()) }

// Preset is where a preset is opened; ok is false when there is none.
func (p *Places) Preset(s *engine.Scenario, name string) (a address.Address, ok bool) {
	a, ok = p.starts[start{s.ID, name}]
	return a, ok
}

// Watching has a script play a run from the start to the step of the address.
const Watching = "#watch"

// Watch plays the report from the start to the failure. Without a script the page opens at the failure.
// It is empty for a scenario without a report.
func (p *Places) Watch(s *engine.Scenario) string {
	a, ok := p.Preset(s, "report")
	if !ok {
		return ""
	}
	return p.Href(a) + Watching
}

// Compared is where a preset is opened beside its patch, or beside what shipped; ok is
// false when there is no other version.
func (p *Places) Compared(s *engine.Scenario, name string) (a address.Address, ok bool) {
	if a, ok = p.Preset(s, name); !ok {
		return a, false
	}
	other, label := compare.Patch(a.Setup)
	return a.Beside(other), label != ""
}

// Runs are the presets of a scenario, by whether they run the versions that shipped, and whether
// a promised rule breaks.
func (p *Places) Runs(s *engine.Scenario) []page.MenuGroup { return p.runs[s.ID] }

// HasWalk reports whether a scenario has a walkthrough.
func (p *Places) HasWalk(s *engine.Scenario) bool {
	_, has := p.walks[s.ID]
	return has
}

// Contents lists the chapters of a walkthrough.
func (p *Places) Contents(s *engine.Scenario) walk.Contents { return p.walks[s.ID] }

// FirstChapter is that of a walkthrough, or of its short version if it has one.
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

// Tour is the address of the first chapter.
func (p *Places) Tour(s *engine.Scenario, short bool) string {
	return p.Path(p.FirstChapter(s, short).String())
}

// Minutes is how long the short version takes. Without one it is 0.
func (p *Places) Minutes(s *engine.Scenario) int {
	minutes := 0
	for _, a := range p.walks[s.ID].Abouts {
		if a.Short {
			minutes += 2
		}
	}
	return minutes
}

// Notes are a speaker's, for the chapters of a walkthrough.
func (p *Places) Notes(s *engine.Scenario) string { return p.Path("/s/" + s.ID + "/notes") }

// About is the page about a scenario.
func (p *Places) About(s *engine.Scenario) string { return p.Path("/s/" + s.ID + "/about") }

// Challenges lists those of a scenario.
func (p *Places) Challenges(s *engine.Scenario) string { return p.Path("/s/" + s.ID + "/challenge") }

// Claim is where a claim stands on it.
func (p *Places) Claim(s *engine.Scenario, c engine.Claim) string { return p.About(s) + "#" + c.ID }

// Check is the check page of a setup: the schedule of an address does not matter
// to it.
func (p *Places) Check(setup engine.Setup) string {
	return p.Path(address.Of(setup.Scenario(), setup, nil).Check())
}

// Title is that of the chapter that an address names.
func (p *Places) Title(at address.Chapter) string {
	c := p.walks[at.Scenario.ID]
	if i, _ := walk.Find(c.Abouts, at); i >= 0 && i < len(c.Chapters) {
		return c.Chapters[i]
	}
	return ""
}

// Beside is a page about the state that an address shows.
func (p *Places) Beside(a address.Address, name string) string {
	return p.Path(address.With("/s/"+a.Scenario.ID+"/"+name, a.At(a.Step).Query()))
}

// Asking leads to the answer of a question about the setup of a state, or to its page with the
// question beside it.
func (p *Places) Asking(a address.Address, question string) string {
	fields, _ := url.ParseQuery(a.Asking("", 0).Query()) // an address can be read
	fields.Set("to", fmt.Sprint("ask.", a.AskFrom))
	fields.Set("ask", question)
	return p.Path(a.Page() + "/go?" + fields.Encode())
}

// Frame is what a page has around its content; sheets are the names of style sheets of
// its own.
func (p *Places) Frame(title string, sheets ...string) page.Frame {
	f := page.Frame{
		Title: title, Home: p.Path("/"),
		Tokens: p.asset("tokens.css"), Layout: p.asset("layout.css"), Narrow: p.asset("narrow.css"), Print: p.asset("print.css"), Icon: p.asset("icon.svg"), Theme: p.asset("theme.js"),
		Build: p.Build, Script: p.asset("app.js"), Socket: p.Path("/ws"), Keys: strings.Join(address.Moving(), " "), Help: p.Path("/help"),
	}
	for _, sheet := range append([]string{"calm.css"}, sheets...) {
		f.Sheets = append(f.Sheets, p.asset(sheet))
	}
	return f
}

func (p *Places) asset(name string) string { return p.Path(p.Static.Path(name)) }

// Trimmed is a path without its prefix; ok is false for one that is not under it.
func (p *Places) Trimmed(path string) (rest string, ok bool) {
	rest, ok = strings.CutPrefix(path, p.prefix)
	return rest, ok && strings.HasPrefix(rest, "/")
}
