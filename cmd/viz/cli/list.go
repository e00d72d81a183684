package cli

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"interleave/cmd/viz/cli/internal/app"
	"interleave/cmd/viz/cli/internal/runarg"
	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/export/runjson"
	"interleave/engine/patchspec"
	"interleave/engine/sentences"
	"interleave/engine/systems"
	"interleave/engine/teach/walkthrough"
)

func listCommand(p *app.Program) *cobra.Command {
	return &cobra.Command{
		Use:               "list [REPORT]",
		Short:             "List the reports, or the versions and events of one",
		ValidArgsFunction: p.CompleteReport,
		RunE: func(cmd *cobra.Command, args []string) error {
			selected, err := p.SelectScenarios(cmd, args)
			if err != nil {
				return err
			}
			for i, s := range selected {
				w, err := newWalkthroughJSON(s)
				if err != nil {
					return err
				}
				if i > 0 {
					p.PrintText("\n")
				}
				p.PrintResult(scenarioListing{s, w, p.Base.String(), len(args) == 1})
				for _, text := range app.DraftWalkthroughErrors(s) {
					cmd.PrintErrln("viz: warning: " + s.ID + ": " + app.EscapeToOneLine(text))
				}
			}
			return nil
		},
	}
}

// scenarioListing is the output of list for one report.
type scenarioListing struct {
	*engine.Scenario
	walkthrough *walkthroughJSON // nil: the report has no walkthrough
	base        string           // prefix of links
	detailed    bool             // also list switches, setups, presets and events
}

// scenarioJSON is the JSON output of viz list for one report.
type scenarioJSON struct {
	Scenario    string             `json:"scenario" says:"ID of the report"`
	Issue       string             `json:"issue" says:"issue key in the project's tracker"`
	Title       string             `json:"title" says:"title of the report"`
	Impact      string             `json:"impact" says:"how the bug affects users, in a sentence"`
	Standing    string             `json:"standing" says:"the commit at which the bug is open, or the commit, date and release of its fix"`
	Revision    int                `json:"revision" says:"revision of the model; it changes when an old link would show a different state"`
	Switches    []engine.Switch    `json:"switches"`
	Settings    []engine.Switch    `json:"settings"`
	Setups      []setupJSON        `json:"setups"`
	Presets     []presetJSON       `json:"presets"`
	Events      []engine.EventInfo `json:"events"`
	LeavesOut   []string           `json:"leavesOut" says:"what the model leaves out, one sentence per item"`
	Walkthrough *walkthroughJSON   `json:"walkthrough"` // null when it has none
	System      string             `json:"system" says:"the software that has the bug"`
}

type setupJSON struct {
	Name  string        `json:"name" says:"name of the setup"`
	Setup runjson.Picks `json:"setup" says:"object with the value of every version switch and setting"`
}

type presetJSON struct {
	Name      string        `json:"name" says:"name of the preset"`
	Title     string        `json:"title" says:"title of the preset"`
	Setup     runjson.Picks `json:"setup" says:"object with the value of every version switch and setting"`
	SetupName *string       `json:"setupName" says:"name of the setup; null when it has none"`
	Schedule  []string      `json:"schedule" says:"event codes"`
	Link      string        `json:"link" says:"path and query of the page"`
	Ours      bool          `json:"ours" says:"true if the run is our own finding, not taken from the report"`
}

type walkthroughJSON struct {
	Link      string   `json:"link" says:"path of the walkthrough's first chapter"`
	Title     string   `json:"title" says:"title of the walkthrough"`
	Chapters  []string `json:"chapters" says:"chapter titles"`
	Questions int      `json:"questions" says:"number of chapters that ask a question"`

	ForMaintainers int `json:"-"` // the number of chapters for maintainers, which only the text has
}

// newWalkthroughJSON returns the link, title and chapters of a scenario's walkthrough, or nil if it
// has none.
func newWalkthroughJSON(s *engine.Scenario) (*walkthroughJSON, error) {
	if !walkthrough.Has(s) {
		return nil, nil
	}
	w, err := walkthrough.Open(s)
	if err != nil {
		return nil, err
	}
	j := &walkthroughJSON{
		Link:      address.Chapter{Scenario: s, Name: w.Abouts[0].Name}.String(),
		Title:     w.Title,
		Chapters:  w.Chapters,
		Questions: w.Questions,
	}
	for _, about := range w.Abouts {
		if about.Maintainers {
			j.ForMaintainers++
		}
	}
	return j, nil
}

func (l scenarioListing) JSON() any {
	j := scenarioJSON{
		Scenario:    l.ID,
		Issue:       l.Issue,
		System:      systems.Of(l.Scenario).Name,
		Title:       l.Title,
		Impact:      l.Impact,
		Standing:    systems.Standing(l.Scenario),
		Revision:    l.Revision,
		Switches:    runjson.Some(l.Switches),
		Settings:    runjson.Some(l.Settings),
		Setups:      []setupJSON{},
		Presets:     []presetJSON{},
		Events:      l.Default().Machine().Events(),
		LeavesOut:   runjson.Some(l.LeavesOut),
		Walkthrough: l.walkthrough,
	}
	for _, n := range l.Setups {
		setup, _ := l.Named(n.Name)
		j.Setups = append(j.Setups, setupJSON{n.Name, setup.All()})
	}
	for _, preset := range l.Presets {
		at, _ := runarg.PresetAddress(l.Scenario, preset.Name) // the report has it
		j.Presets = append(j.Presets, presetJSON{
			preset.Name, preset.Title, at.Setup.All(), runjson.NameOf(at.Setup), runjson.Codes(at, 0), l.base + at.String(), preset.Ours,
		})
	}
	return j
}

func (l scenarioListing) Text() string {
	var out app.TextBuilder
	out.WriteLine(l.ID, "  ", l.Title)
	if l.Impact != "" {
		out.WriteLine("  ", l.Impact)
	}
	out.WriteLine("  ", systems.Standing(l.Scenario))
	if l.walkthrough != nil {
		if extra := l.walkthrough.ForMaintainers; extra > 0 { // the pages count only the main chapters
			out.WriteLine(fmt.Sprintf("  chapters: %d main, and %d for maintainers", len(l.walkthrough.Chapters)-extra, extra))
		}
		out.WriteLine("  walkthrough: ", sentences.Count(len(l.walkthrough.Chapters), "chapter", "chapters"), ", ",
			sentences.Count(l.walkthrough.Questions, "question", "questions"), "  ", l.base, l.walkthrough.Link)
	}
	if !l.detailed {
		return out.String()
	}
	if l.walkthrough != nil {
		for i, title := range l.walkthrough.Chapters {
			out.WriteLine(fmt.Sprintf("    %2d  %s", i+1, title))
		}
	}
	l.writeSwitches(&out, "switches", l.Switches)
	l.writeSwitches(&out, "settings", l.Settings)
	out.WriteLine("\nsetups")
	var setups [][]string
	for _, n := range l.Setups {
		setups = append(setups, []string{"  " + n.Name, cmp.Or(n.Set, "every default")})
	}
	out.WriteTable(setups)
	out.WriteLine("\npresets")
	for _, preset := range l.Presets {
		out.WriteLine("  ", strings.TrimSuffix(preset.Name+": "+preset.Title, ": "))
		if preset.Tag() != "" {
			out.WriteLine("      ", engine.OursWords, ", not the report's")
		}
		out.WriteLine("      setup   ", preset.Setup)
		out.WriteLine("      events  ", preset.Events)
	}
	hasFinding := slices.ContainsFunc(l.Presets, func(p engine.Preset) bool { return p.Tag() != "" })
	if review := patchspec.Words(l.AnswerText, patchspec.Review); hasFinding && review != "" {
		out.WriteLine("  ", review)
	}
	l.writeEvents(&out)
	if len(l.LeavesOut) > 0 {
		out.WriteLine("\nthe model leaves out")
	}
	for _, sentence := range l.LeavesOut {
		out.WriteLine("  ", sentence)
	}
	return out.String()
}

// writeSwitches writes each switch with its choices, and marks the first choice as the default.
func (l scenarioListing) writeSwitches(out *app.TextBuilder, title string, switches []engine.Switch) {
	out.WriteLine("\n", title)
	for _, sw := range switches {
		name := sw.Title
		if sw.Component != "" {
			name = l.TitleOf(sw.Component) + ", " + sw.Title
		}
		out.WriteLine("  ", sw.Key, ": ", name)
		var choices [][]string
		for i, o := range sw.Choices {
			message := strings.TrimSuffix(o.Title+": "+o.Note, ": ")
			if i == 0 {
				message += " (default)"
			}
			choices = append(choices, []string{"      " + o.Key, message})
		}
		out.WriteTable(choices)
	}
}

// maxListedFamily is the size of the largest family of events that gets a line for each event. A family is the events
// of one action, which differ only in their arguments.
const maxListedFamily = 6

// writeEvents writes the events. The first event of a large family stands for all of them.
func (l scenarioListing) writeEvents(out *app.TextBuilder) {
	events := l.Default().Machine().Events()
	families := map[string][]engine.EventInfo{}
	for _, e := range events {
		families[e.Action] = append(families[e.Action], e)
	}
	var rows [][]string
	for _, e := range events {
		row := []string{"  " + e.Code, string(e.Event), e.Label, string(e.Group)}
		family := families[e.Action]
		if len(family) <= maxListedFamily {
			rows = append(rows, row)
		} else if e == family[0] {
			rows = append(rows, append(row, fmt.Sprintf("and %d more, up to %s", len(family)-1, family[len(family)-1].Code)))
		}
	}
	out.WriteLine("\nevents")
	out.WriteTable(append([][]string{{"  code", "event", "", "group"}}, rows...))
	if len(rows) < len(events) {
		out.WriteLine(fmt.Sprintf("  --json lists all %d events. viz step lists those that can happen next.", len(events)))
	}
}
