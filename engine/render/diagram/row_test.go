package diagram_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/engine/render/diagram"
	"interleave/engine/scene"
)

// A drawnTable is what the markup of a diagram says about its columns.
type drawnTable struct {
	row, folded          []string // titles
	startsOpen, isForced bool
	foldedChange         string
	marked               []string // titles in the link of the fold
}

var (
	columnPattern = regexp.MustCompile(`class="column ([^"]*)"[^>]*aria-label="([^"]*)"`)
	markPattern   = regexp.MustCompile(`<mark>([^<]*)`)
	changePattern = regexp.MustCompile(`class="folded-change">([^<]*)`)
)

func parseRunLink(t *testing.T, link string) address.Address {
	id, query, _ := strings.Cut(link, "?")
	at, err := address.Parse(reports(), "/s/"+id, query)
	if err != nil {
		t.Fatal(err)
	}
	return at
}

func diagramAt(at address.Address) *diagram.Diagram {
	result := analysis.Analyze(analysis.ReplayOnly(), at)
	drawn := diagram.New(at.Scenario, result.Extended.Trace, at.Step, max(0, at.Step-1))
	diagram.NewAnnotator(result).Annotate(drawn, at.Step)
	return drawn
}

// withButtons returns options that give each node buttons, as the Run page does.
func withButtons() diagram.Options {
	return diagram.Options{Foot: func(n scene.Node) templ.Component {
		if n.Size == scene.Narrow {
			return nil
		}
		return templ.NopComponent
	}}
}

func readTable(markup string) (table drawnTable) {
	for _, m := range columnPattern.FindAllStringSubmatch(markup, -1) {
		if slices.Contains(strings.Fields(m[1]), "folded") {
			table.folded = append(table.folded, m[2])
		} else {
			table.row = append(table.row, m[2])
		}
	}
	table.startsOpen = strings.Contains(markup, `unfold-open" checked`)
	table.isForced = strings.Contains(markup, "is-forced")
	if m := changePattern.FindStringSubmatch(markup); m != nil {
		table.foldedChange = m[1]
	}
	for _, m := range markPattern.FindAllStringSubmatch(markup, -1) {
		table.marked = append(table.marked, m[1])
	}
	return table
}

func drawTable(t *testing.T, at address.Address, o diagram.Options) drawnTable {
	return readTable(render(t, diagramAt(at).Render(o)))
}

func TestRowReadsFromLogToAnswer(t *testing.T) {
	for _, c := range []struct {
		link, row  string
		startsOpen bool
	}{
		{link: "hdds-17458?p=report", row: "Raft log, Table cache, RocksDB, DeleteBucket returns"},
		{link: "hdds-17579?p=report", row: "Raft log, Apply queue, Has writes, Leader status"},
		{link: "hdds-17579?p=lesson", row: "Raft log, Apply queue, Has writes, Leader status"},
		{link: "hdds-16832?p=report", row: "Peers, Snapshot provider, Raft log, Checkpoint install"},
		{link: "hdds-16810?p=report", row: "Chunks on disk, Block BCSIDs, Container BCSID"},
		// A preset adds the place of its cause.
		{link: "hdds-16810?p=limit-tree-race", row: "Chunks on disk, Block BCSIDs, Container BCSID, Merkle tree"},
		// What has no room any more stands in a fold that is open.
		{link: "hdds-17579?p=service", row: "Raft log, Has writes, Leader status, Background service", startsOpen: true},
		// A reader who builds a run sees all that it changes.
		{link: "hdds-17458", row: "Raft log, Table cache, RocksDB, DeleteBucket returns", startsOpen: true},
		// No failure of this setup needs the folded columns. They stay closed even when a step changes them.
		{link: "hdds-17579?v=before.1.after.0", row: "Raft log, Apply queue, Has writes, Leader status"},
		{link: "hdds-17579?v=before.1.after.0&e=w1.r1-2.c1.h1.a1.el2.r2-1.c2.h2.a2", row: "Raft log, Apply queue, Has writes, Leader status"},
		{link: "hdds-17579?v=before.1.after.0.stall.on&e=st2-1", row: "Raft log, Apply queue, Has writes, Leader status"},
		// This model declares no row.
		{link: "kafka-kip-101?p=report", row: "Log, On its way here", startsOpen: true},
	} {
		got := drawTable(t, parseRunLink(t, c.link), withButtons())
		if strings.Join(got.row, ", ") != c.row || got.startsOpen != c.startsOpen {
			t.Errorf("%s has %+v, want the row %q and a fold that is open: %v", c.link, got, c.row, c.startsOpen)
		}
	}
}

func TestColumnsHoldStill(t *testing.T) {
	for _, link := range []string{"hdds-16810?p=limit-tree-race", "hdds-17579?p=service"} {
		at := parseRunLink(t, link)
		want := drawTable(t, at, withButtons())
		unpatched, _ := compare.WithRole(at.Setup, engine.SetupUnpatched)
		patched, _ := compare.WithRole(at.Setup, engine.SetupPatched)
		left := at.AtStep(1).Then(at.Schedule[7])
		for _, other := range []address.Address{at.AtStep(0), at.WithSetup(unpatched), at.WithSetup(patched), left, left.Turn(left.Branches[0])} {
			if got := drawTable(t, other, withButtons()); !slices.Equal(got.row, want.row) || got.startsOpen != want.startsOpen {
				t.Errorf("%s has %+v, want %+v", other, got, want)
			}
		}
	}
}

func TestFoldOpensForWhatMatters(t *testing.T) {
	tracks := func(cell string) diagram.Options {
		return diagram.Options{Focus: func(key string) bool { return key == cell }}
	}
	outlines := func(title string) diagram.Options {
		return diagram.Options{Outlined: func(_ scene.Node, p scene.Place) bool { return p.Title == title }}
	}
	for _, c := range []struct {
		name, link string
		options    diagram.Options
		opensFor   string // the title of a folded column; empty: the fold stays closed
	}{
		{name: "the failure is in the row", link: "hdds-17579?k=23&p=report"},
		{name: "a tracked value is in the row", link: "hdds-17579?k=23&p=report", options: tracks("om2/key/w1")},
		{name: "a tracked value is folded", link: "hdds-17579?k=23&p=report", options: tracks("om2/buffer/current"), opensFor: "Double buffer"},
		{name: "a note names a summarized place", link: "hdds-17579?k=23&p=report", options: outlines("RocksDB"), opensFor: "RocksDB"},
		{
			name: "a reader's run fails in a folded place", opensFor: "Background service",
			link: "hdds-17579?v=reads.none.service.deleting&e=w1.r1-2.c1.h1.a1.el2.r2-1.c2.h2.cf2.ss2",
		},
	} {
		got := drawTable(t, parseRunLink(t, c.link), c.options)
		if got.isForced != (c.opensFor != "") || got.isForced && !slices.Contains(got.folded, c.opensFor) {
			t.Errorf("%s: got %+v, want the fold open for %q", c.name, got, c.opensFor)
		}
	}
}

func TestFoldMarksWhatOnlyItShows(t *testing.T) {
	for link, want := range map[string][]string{
		"hdds-17458?k=4&p=report": {"Double buffer", "Flushing"},
		"hdds-16810?k=7&p=report": {"Scan"},
		"hdds-17458?k=3&p=report": nil, // the log and the cache change too
	} {
		if got := drawTable(t, parseRunLink(t, link), diagram.Options{}); !slices.Equal(got.marked, want) || got.foldedChange != "" {
			t.Errorf("%s has %+v, want marks on %q and no chip", link, got, want)
		}
	}
}

func TestFoldOfAnotherModuleHasChips(t *testing.T) {
	for link, want := range map[string]string{
		"hdds-17458?k=4&p=report": "“Double buffer” on om1 is now empty",
		"hdds-17458?k=9&p=report": "“To evict” on om1 no longer has entry 2",
		"hdds-16810?k=1&p=report": "“Peers to ask” on d2 now has d1, d3",
		"hdds-16810?k=5&p=report": "“Merkle tree” on d2 changed to “lists chunks 1, 3, 4”",
		"hdds-16810?k=7&p=report": "“Scan” on d2 is no longer “due”",
		"hdds-17458?k=3&p=report": "", // the log and the cache change too
	} {
		at := parseRunLink(t, link)
		foreign := *at.Scenario
		foreign.CaptionsTellChanges = false
		foreign.Presets = nil
		drawn := diagram.New(&foreign, engine.Replay(at.Setup.Machine(), at.Schedule), at.Step, at.Step-1)
		markup := render(t, drawn.Render(diagram.Options{}))
		if got := readTable(markup); got.foldedChange != want || got.marked != nil || !strings.Contains(markup, "has-chips") {
			t.Errorf("%s has %+v, want the chip %q and no mark", link, got, want)
		}
	}
}

func TestTableListsEveryColumn(t *testing.T) {
	_, columns := diagramAt(parseRunLink(t, "hdds-17579?k=23&p=report")).Table()
	for _, key := range []string{"raft-log", "table-cache", "rocksdb", "last-applied-index", "bucket-lock"} {
		if !slices.ContainsFunc(columns, func(c diagram.Column) bool { return c.Key == key }) {
			t.Errorf("the table lacks %s", key)
		}
	}
}

func TestMainRunsKeepTheirFailureInTheRow(t *testing.T) {
	for _, s := range reports() {
		at := parseRunLink(t, s.ID+"?p=report")
		for step := range len(at.Schedule) + 1 {
			if drawTable(t, at.AtStep(step), withButtons()).isForced {
				t.Errorf("%s opens its fold at step %d", s.ID, step)
			}
		}
	}
}

func TestLogHasNarrowSpareSlots(t *testing.T) {
	markup := render(t, diagramAt(parseRunLink(t, "hdds-17579?k=23&p=report")).Render(diagram.Options{}))
	if got := strings.Count(markup, "spare-slot"); got != 4 {
		t.Errorf("%d slots and heads are narrow, want the last slot of three OMs, and its head", got)
	}
}
