package diagram

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"unicode"
	"weak"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/render/textwidth"
	"interleave/engine/scene"
)

// A survey records what the presets of a report draw, over all their steps. A diagram plans its sizes from the survey,
// not from the current step or run, so nothing moves when those change. A survey is immutable.
type survey struct {
	extents map[string]extent         // by column.surveyKey
	strips  map[placeKey]textwidth.Em // the longest line of each place of an outside node, by stripKey
	failing map[string]string         // the place that shows the failure, by shapeKey; the key "" has the first one found
	flagged map[string][]string       // the places of the failures and their causes, by shapeKey
	failed  map[string][]string       // the places that show the failure at any step, by shapeKey

	changedUntilFailure map[string]map[string]bool // the places that change up to a first failure, by rowShapeKey

	usedSlots     map[string]int // the most slots of a log that hold an entry, by column.logKey
	hasRemarks    bool           // some place has a remark at some step
	failurePlaces []string       // see failurePlacesOf; only for the survey of one preset
}

// A surveyScope names the presets of a survey. It does not keep their scenario alive.
type surveyScope struct {
	scenario   weak.Pointer[engine.Scenario]
	onlyPreset string // empty: all
}

// surveys caches a func() *survey for each surveyScope.
var surveys sync.Map

func surveyOf(s *engine.Scenario, onlyPreset string) *survey {
	if s.FromFile() || len(s.Presets) == 0 {
		return &survey{}
	}
	scope := surveyScope{weak.Make(s), onlyPreset}
	cached, isKnown := surveys.LoadOrStore(scope, sync.OnceValue(func() *survey { return newSurvey(s, onlyPreset) }))
	if !isKnown {
		dropUnusedScopes(&surveys)
	}
	return cached.(func() *survey)()
}

func dropUnusedScopes(cache *sync.Map) {
	for key := range cache.Range {
		if key.(surveyScope).scenario.Value() == nil {
			cache.Delete(key)
		}
	}
}

func newSurvey(s *engine.Scenario, onlyPreset string) *survey {
	v := &survey{
		extents: map[string]extent{}, strips: map[placeKey]textwidth.Em{}, failing: map[string]string{},
		flagged: map[string][]string{}, failed: map[string][]string{}, usedSlots: map[string]int{},
		changedUntilFailure: map[string]map[string]bool{},
	}
	backend := analysis.ReplayOnly()
	for _, preset := range s.Presets {
		if onlyPreset != "" && preset.Name != onlyPreset {
			continue
		}
		setup, schedule, err := s.Preset(preset.Name)
		if err != nil {
			continue
		}
		_ = engine.CatchPanic(func() { // the page of that preset reports a panic
			f := analysis.Analyze(backend, address.Of(s, setup, schedule)).Extended
			v.addRun(f)
			if onlyPreset != "" {
				v.failurePlaces = failurePlacesOf(f)
			}
		})
	}
	return v
}

func (s *survey) addRun(f *analysis.ExtendedRun) {
	start := Sample(sceneAt(f.Trace, 0), scene.Scene{}, "")
	columns := start.newColumns(start.replicasOf(start.initial))
	shape := shapeKey(start.initial)
	rowShape := rowShapeKey(start.initial)
	for _, c := range columns {
		c.Key = c.ID() // so that ID need not derive it from the title at each step
	}
	var before scene.Scene
	for step := range f.Trace.Steps {
		drawing := flaggedSceneAt(f.Trace, step)
		changed := append(placesUnlike(drawing, before), placesUnlike(before, drawing)...)
		before = drawing
		for _, c := range columns {
			if !slices.Contains(changed, c.ID()) {
				continue // a step leaves most columns as they were
			}
			places := start.placesIn(drawing, c.Place)
			s.extents[c.surveyKey()] = s.extents[c.surveyKey()].holding(c, places)
			if step <= f.Landmarks.Failure && !slices.EqualFunc(c.initial, places, showsSame) {
				s.addChange(rowShape, c)
			}
			if c.isLog {
				s.usedSlots[c.logKey()] = max(s.usedSlots[c.logKey()], countUsedSlots(places))
			}
		}
		s.addStrips(drawing)
		s.hasRemarks = s.hasRemarks || hasRemark(drawing)
		if failures := flaggedSpots(drawing, scene.Harm); len(failures) > 0 && !slices.Contains(s.failed[shape], failures[0].place) {
			s.failed[shape] = append(s.failed[shape], failures[0].place)
		}
	}
	if f.Landmarks.Failure >= 0 {
		s.addFailure(f, start)
	}
}

func hasRemark(drawing scene.Scene) bool {
	return slices.ContainsFunc(drawing.Nodes, func(n scene.Node) bool {
		return slices.ContainsFunc(n.Places, func(p scene.Place) bool { return p.Remark != "" })
	})
}

// placesUnlike returns the IDs of the places of a scene that another scene lacks, or has in another form or position.
func placesUnlike(drawing, other scene.Scene) (ids []string) {
	for _, n := range drawing.Nodes {
		others := other.Node(n.Key).Places
		for i := range n.Places {
			if i >= len(others) || !measuresSame(&n.Places[i], &others[i]) {
				ids = append(ids, n.Places[i].ID())
			}
		}
	}
	return ids
}

// measuresSame reports whether two places agree in everything that a survey reads of a column.
func measuresSame(a, b *scene.Place) bool {
	if a.Key != b.Key || a.Title != b.Title || a.Shape != b.Shape {
		return false
	}
	if a.Placement != b.Placement || !slices.Equal(a.Heads, b.Heads) {
		return false
	}
	hasSameSigns := func(x, y scene.Item) bool { return x.Flag == y.Flag && x.Sender == y.Sender }
	return showsSame(*a, *b) && slices.EqualFunc(a.Items, b.Items, hasSameSigns)
}

func (s *survey) addChange(shape string, c *column) {
	if s.changedUntilFailure[shape] == nil {
		s.changedUntilFailure[shape] = map[string]bool{}
	}
	s.changedUntilFailure[shape][c.ID()] = true
}

func (s *survey) addStrips(drawing scene.Scene) {
	for _, n := range drawing.Nodes {
		if n.Size != scene.Outside {
			continue
		}
		for _, p := range n.Places {
			s.strips[stripKey(n, p)] = max(s.strips[stripKey(n, p)], stripWidth(p))
		}
	}
}

func (s *survey) addFailure(f *analysis.ExtendedRun, start *Diagram) {
	drawing := sceneFlaggedByOutcome(f, f.Landmarks.Failure)
	spots := slices.Concat(flaggedSpots(drawing, scene.Harm), flaggedSpots(drawing, scene.Cause))
	shape := shapeKey(start.initial)
	for _, at := range spots {
		s.flagged[shape] = append(s.flagged[shape], at.place)
		if !slices.Contains(start.replicas, at.node) {
			continue
		}
		for _, key := range []string{shape, ""} {
			if s.failing[key] == "" {
				s.failing[key] = at.place
			}
		}
	}
}

// stripKey is equal for places that differ only in a number, such as "om1-says" and "om2-says". The
// presets may fill only one of them.
func stripKey(n scene.Node, p scene.Place) placeKey {
	return placeKey{n.Key, strings.Join(strings.FieldsFunc(p.ID(), unicode.IsDigit), "")}
}

// shapeKey returns a text that is equal for scenes with the same places and slots.
func shapeKey(initial scene.Scene) string {
	var b strings.Builder
	for _, n := range initial.Nodes {
		for _, p := range n.Places {
			fmt.Fprint(&b, p.Title, len(p.Items))
		}
	}
	return b.String()
}

// rowShapeKey is like shapeKey, but only for the places that the model puts in the row. So it stays the same if a
// reader's fault switches on a setting that adds a folded place.
func rowShapeKey(initial scene.Scene) string {
	var rows scene.Scene
	for _, n := range initial.Nodes {
		n.Places = slices.DeleteFunc(slices.Clone(n.Places), func(p scene.Place) bool { return !isInRow(p) })
		rows.Nodes = append(rows.Nodes, n)
	}
	return shapeKey(rows)
}

// surveyKey returns the key of the column in survey.extents. Logs with different entries get different keys, since
// their heads need different widths. A single value also gets a different key from a row of slots, where some of the
// words move into the heads.
func (c *column) surveyKey() string {
	if c.isLog {
		return c.ID() + "/" + c.initial[0].Items[0].Sub
	}
	return c.ID() + textIf(c.isSingleValue(), singleValueSuffix)
}

const singleValueSuffix = "/single"

// extentOf returns the width that a column needs in the presets. If no preset has the column in this shape, it uses
// the extent of the same place as a single value or as a row of slots.
func (s *survey) extentOf(c *column) extent {
	for _, key := range []string{c.surveyKey(), c.ID() + singleValueSuffix, c.ID()} {
		if e, ok := s.extents[key]; ok {
			return e
		}
	}
	return extent{}
}

// logKey returns the key of a log in survey.usedSlots. It adds the length to surveyKey, since a longer log needs its
// extra slots for other runs.
func (c *column) logKey() string { return fmt.Sprint(c.surveyKey(), "/", len(c.Items)) }
