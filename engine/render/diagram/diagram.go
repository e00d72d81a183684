package diagram

import (
	"cmp"
	"slices"
	"sync"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/internal/replicas"
	"interleave/engine/render/textwidth"
	"interleave/engine/scene"
	"interleave/engine/systems"
)

// Diagram is one step of a run, ready to be rendered.
type Diagram struct {
	Scene scene.Scene

	scenario *engine.Scenario
	before   scene.Scene // the earlier scene, against which changes are highlighted
	initial  scene.Scene // the scene of step 0, which names the slots
	shape    string      // see shapeKey
	actor    string      // the component of the step's event
	routes   []route
	subject  spot // see findSubject
	trip     trip
	verdicts []engine.PropertyStatus // of the step
	sequence *Sequence               // that has made the diagram of an opened file, or nil

	replicas      []string              // the keys of the nodes that are rows
	comparison    func() *replicas.Step // compares the replicas; lazy, since it needs all earlier steps
	replicasAgree bool                  // the model finds no difference between them

	// Set by an Annotator:
	patchEffects     []patchEffect   // the most important first
	cureNow          func() cure     // returns the cure at this step; lazy, so that it sees the results of the page's searches
	ticked           []placeKey      // the places that show that the run ends well
	preset           *presetRun      // the preset that the run follows or has branched off from, or nil
	pairedPlaces     func() []string // lazy, since only a comparison needs them
	hasConverged     bool
	hasOtherVersions bool                   // a node may run another fix or be upgraded, so it needs a line that names its version
	mayUpgrade       bool                   // an event can change the version of a node
	versions         map[string]nodeVersion // of the nodes that have versions; nil if all are unpatched or all patched

	presetHasOtherVersions bool // the preset that the link names runs another fix, even if this run does not
	initialFocus
}

// Options says how a diagram is rendered. The zero value gives the whole drawing without controls.
type Options struct {
	ID      string // the prefix of element IDs; each diagram of a page needs its own
	Label   string // its name for a screen reader; empty: "the system"
	Compact bool   // only the essential places, without messages, as for a small picture
	// Width is the width that a compact diagram has for its columns. If it is set, the diagram shows the row of
	// the Run page, without the least important columns that do not fit.
	Width textwidth.Em
	// OmitsSigns leaves out the signs that compare the replicas, such as "om2 lags". Two compact diagrams can then share
	// one line of column titles.
	OmitsSigns bool

	// OnlyPreset makes the diagram plan its sizes for the steps of this preset only. That is much quicker than
	// planning for all presets, and suits a picture in which the reader cannot choose another run.
	OnlyPreset string

	// Focus selects cells, or whole nodes by their keys. Places that show none of them are dimmed.
	Focus func(key string) bool
	// Beside selects cells that are not dimmed either, for comparison, if there is room.
	Beside func(key string) bool
	// Outlined selects the places that have an outline. Without it, those of Focus have one.
	Outlined func(scene.Node, scene.Place) bool
	// Hide selects the cells whose values are replaced by "?", as in a quiz.
	Hide func(key string) bool
	// Blank and BlankMark select places and marks that are invisible but still take up space.
	Blank     func(scene.Node, scene.Place) bool
	BlankMark func(scene.Mark) bool
	// Discussed selects the places that a chapter of a walkthrough speaks of. The other places fade. If it is
	// set, the rows of replicas are low, and have no room for a Foot.
	Discussed func(scene.Place) bool
	// Large puts fewer places side by side, so that their type can be larger. Walkthroughs use it.
	Large bool
	// Failed is the scene of a failed, unpatched run that a walkthrough's summary draws beside this one. Its red
	// item is solid green here, if the patch has changed it. Set it only if this run does not fail. A compact diagram
	// leaves it to an [Annotator] to find the green item, and only omits the quote of the red one.
	Failed scene.Scene
	// First is the key of the card that a small screen shows before the others. If it is empty, the card
	// with the failure comes first. See [Annotator].
	First string
	// Acting is the key of the node that is marked as the actor. If it is empty, that is the node of the step's event.
	Acting string
	// Apart selects the cells that have a different value in the run that is compared.
	Apart func(key string) bool
	// Twin is the scene of that other run. If it is set, items are compared with it, and Apart serves only
	// for nested values. If Apart or Twin is set, the table of replicas has no fold.
	Twin scene.Scene
	// Spare has the IDs of places that get any room which the other columns of a compared run leave.
	Spare []string

	// Head and Foot return the controls at the top and the bottom of a node. They may return nil.
	Head, Foot func(scene.Node) templ.Component
	// Attrs returns more attributes for the element of an item.
	Attrs func(scene.Item) templ.Attributes

	// Tools returns the controls of a place with a tree, and Since the link to the step that last
	// changed a value in it.
	Tools func(scene.Place) templ.Component
	Since func(step int) templ.Component
	// OmitsEdits leaves out the list of changes, for a page that renders [Edits] itself.
	OmitsEdits bool
}

// New returns the diagram for a step of a run. It highlights what has changed since the earlier step since.
// Pass a trace from [interleave/engine/analysis], so that the flagged failure matches the verdict.
func New(s *engine.Scenario, t engine.Trace, step, since int) *Diagram {
	var before scene.Scene
	if since != step {
		before = sceneAt(t, since)
	}
	return newSince(s, t, step, since, before)
}

// newSince is like [New], given the scene of the step since. It ignores that scene if since equals step.
func newSince(s *engine.Scenario, t engine.Trace, step, since int, before scene.Scene) *Diagram {
	st := &Diagram{Scene: flaggedSceneAt(t, step), before: before, scenario: s, verdicts: t.Steps[step].Properties}
	if since == step {
		st.before = st.Scene
	}
	st.initial = st.before
	if since > 0 && !hasTrees(st.Scene) {
		st.initial = sceneAt(t, 0)
	}
	if now := t.Steps[step]; step > since && step > 0 && now.Happened() {
		st.actor = t.Event(step).Component
		st.routes = groupMessagesByRoute(t.MessageEvents(step))
		if since == step-1 {
			_ = engine.CatchPanic(func() { // the scenario's lint reports a panic
				key := t.KeyEvent(step)
				st.subject = st.findSubject(key)
				st.trip = st.findTrip(key, t.MessageEvents(step))
			})
		}
	}
	if t.ComparesReplicas() {
		st.replicas = replicaKeys(st.initial)
	} else {
		st.replicas = declaredRowKeys(st.initial)
	}
	if st.replicas != nil {
		st.shape = shapeKey(st.initial)
		// A panic here costs only the precision of the signs. The page reports it where it needs the values.
		_ = engine.CatchPanic(func() { st.replicasAgree = !t.ReplicasDiffer(step) })
		st.comparison = sync.OnceValue(func() *replicas.Step { return compareReplicas(s, t, step) })
	}
	st.addSceneArrows()
	return st
}

// Sample returns a diagram for two scenes that belong to no run. It shows the scene after, and
// highlights the actor's node and what differs from the scene before. Nodes that share a place are replicas.
func Sample(before, after scene.Scene, actor string) *Diagram {
	s := &Diagram{Scene: after, before: before, initial: before, actor: actor, scenario: &engine.Scenario{}, replicas: replicaKeys(before)}
	s.comparison = func() *replicas.Step { return replicas.OfScene(s.scenario, after) }
	s.addSceneArrows()
	return s
}

// sceneAt returns the scene that the model declares for a step. If it declares none, sceneAt
// derives one from the step's view.
func sceneAt(t engine.Trace, step int) scene.Scene {
	if declared, ok := t.Scene(step); ok {
		return declared
	}
	return sceneFromView(t.View(step))
}

// flaggedSceneAt returns the scene of a step. If the model has flagged no failure in it, flaggedSceneAt
// flags the values that a violated property names.
func flaggedSceneAt(t engine.Trace, step int) scene.Scene {
	drawing := sceneAt(t, step)
	if !drawing.HasFlag(scene.Harm) {
		flagViolatedCells(drawing, t.Steps[step].Properties)
	}
	return drawing
}

// flagViolatedCells sets [scene.Harm], in place, on each unflagged item and mark of drawing that shows
// a value (cell) named by the verdict of a violated property.
func flagViolatedCells(drawing scene.Scene, verdicts []engine.PropertyStatus) {
	var cells []string
	for _, v := range verdicts {
		if v.IsRequiredViolation() {
			cells = append(cells, v.Cells...)
		}
	}
	if len(cells) == 0 {
		return
	}
	hasFailed := func(key string) bool { return slices.Contains(cells, key) }
	for _, node := range drawing.Nodes {
		for _, place := range node.Places {
			for i, item := range place.Items {
				isNamed := selectsAny(hasFailed, place.Cells) || selectsAny(hasFailed, item.Cells)
				place.Items[i].Flag = cmp.Or(item.Flag, scene.Harm.If(isNamed))
			}
			for i, mark := range place.Marks {
				place.Marks[i].Flag = cmp.Or(mark.Flag, scene.Harm.If(selectsAny(hasFailed, mark.Cells)))
			}
		}
	}
}

// selectsAny reports whether selector returns true for one of the keys. A nil selector selects none.
func selectsAny(selector func(string) bool, keys []string) bool {
	return selector != nil && slices.ContainsFunc(keys, selector)
}

// Cut returns a copy of the diagram with only the part of the scene that cut returns. If the diagram
// highlights changes, cut must choose the same places in every state.
func (d *Diagram) Cut(cut func(scene.Scene) scene.Scene) *Diagram {
	part := *d
	part.Scene = cut(d.Scene)
	part.before = cut(d.before)
	return &part
}

// Render returns the diagram as HTML. The functions in o are not called until the HTML is written.
func (d *Diagram) Render(o Options) templ.Component {
	return newRenderer(d, o).diagram()
}

// define returns the definition of a term from the scenario's glossary, or "" if there is none.
func define(s *engine.Scenario, term string) string {
	if term == "" {
		return ""
	}
	found, _ := systems.Of(s).Term(term)
	return found.Means
}
