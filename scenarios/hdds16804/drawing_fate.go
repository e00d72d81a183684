package hdds16804

import (
	"fmt"
	"strings"

	"interleave/engine"
	"interleave/engine/ozone/datanode"
	"interleave/scenarios/kit"
)

// stage says how far the newest command for a work has come.
type stage int8

// The stages. From lost on, a task was dropped and the work is not done.
const (
	notSent         stage = iota
	onItsWay              // in a heartbeat response
	arrived               // in the command queue
	inFlight              // a task for the work waits, or is being dropped
	running               // a task for the work runs
	done                  // the work was done
	lost                  // the command has the datanode's term, and nothing will do its work
	lostWithExpired       // it was a duplicate of a task of its own term, which expired
	expiredAlone          // its own deadline passed
	outdated              // its term is over
)

// A fate describes the progress of the newest command for one work on one container.
type fate struct {
	stage  stage
	term   int8             // of that command
	task   datanode.Command // the task in flight that commands are compared with, if there is one
	merged bool             // the command was a duplicate of that task
	ahead  bool             // the command has not been compared with that task yet
}

// newestRequest returns the request of the highest term for a work, or nil.
func (s *state) newestRequest(node int, container int8, work datanode.Kind) *request {
	for term := int8(maxTerms); term > 0; term-- {
		if e := s.requests.find(int8(node+1), container, work, term); e != nil {
			return e
		}
	}
	return nil
}

// taskPlaces are the places of tasks in flight, with their names in a cell's value and for readers.
var taskPlaces = []struct {
	place       datanode.Place
	value, says string
	slot        engine.Slot
}{
	{datanode.Running, "runs", "running", engine.SlotDone},
	{datanode.Dropping, "drops", "being dropped", engine.SlotPart},
	{datanode.Waiting, "waits", "queued", engine.SlotWaiting},
}

func isTaskFor(c *datanode.Command, container int8, work datanode.Kind) bool {
	return c.Container == container && c.Kind.Work() == work && !c.Has(datanode.Remembered)
}

// fateOf returns the fate of the newest command for a work on a container.
func (s *state) fateOf(node int, container int8, work datanode.Kind) fate {
	d := &s.nodes[node]
	e := s.newestRequest(node, container, work)
	if e == nil {
		return fate{}
	}
	f := fate{term: e.term}
	for _, p := range taskPlaces {
		for _, c := range d.In(p.place) {
			if !isTaskFor(&c, container, work) {
				continue
			}
			f.task = c
			f.stage = max(f.stage, inFlight)
			if p.place == datanode.Running {
				f.stage = running
			}
		}
	}
	switch {
	case f.stage != notSent:
		ahead := d.Ahead(container, work, e.term)
		f.merged = e.term > f.task.Term && ahead < int(e.sendCount) || f.task.Has(datanode.Joined)
		f.ahead = !f.merged && ahead > 0
	case d.Has(datanode.OnTheWay, container, work, e.term):
		f.stage = onItsWay
	case d.Has(datanode.Commands, container, work, e.term):
		f.stage = arrived
	default:
		f.stage = s.finalStageOfRequest(e)
	}
	return f
}

// finalStageOfRequest returns how a command has ended that is in no queue any more.
func (s *state) finalStageOfRequest(e *request) stage {
	switch {
	case e.has(served):
		return done
	case e.has(duplicateOfExpired):
		return lostWithExpired
	case e.has(expired):
		return expiredAlone
	case s.hasCurrentTerm(e):
		return lost
	case s.requests.isWorkDone(e):
		return done
	}
	return outdated
}

// stageCells are the cells of the stages without a task. %d stands for the command's term.
var stageCells = [...]engine.Cell{
	notSent:         {Value: engine.Nothing, Says: "no command"},
	onItsWay:        {Value: "sent t%d", Says: "on its way", Slot: engine.SlotPart},
	arrived:         {Value: "command t%d", Says: "new command", Slot: engine.SlotPart},
	done:            {Value: "done", Slot: engine.SlotDone},
	lost:            {Value: "lost t%d", Says: "lost", Slot: engine.SlotHole},
	lostWithExpired: {Value: "lost t%d, expired with its equal", Says: "lost", Slot: engine.SlotHole},
	expiredAlone:    {Value: "expired t%d", Says: "expired"},
	outdated:        {Value: "dropped t%d", Says: "dropped"},
}

// taskCell shows the tasks for a work and the command that was their duplicate, such as
// "waits t1 ← t2". Without a task it shows where the newest command is, or how it ended.
func (m *model) taskCell(s *state, n int, container int8, work datanode.Kind) engine.Cell {
	f := s.fateOf(n, container, work)
	if f.stage != inFlight && f.stage != running {
		cell := stageCells[f.stage]
		if strings.Contains(cell.Value, "%d") {
			cell.Value = fmt.Sprintf(cell.Value, f.term)
		}
		return cell
	}
	cell := inFlightCell(&s.nodes[n], container, work)
	switch {
	case f.merged && m.rules[n].Version.KeepsEqual:
		cell.Value += fmt.Sprintf(" ← t%d", f.term)
		cell.Says += ", duplicate kept"
	case f.merged:
		cell.Value += fmt.Sprintf(" ← t%d", f.term)
		cell.Says += ", duplicate dropped"
	case f.ahead:
		cell.Value += fmt.Sprintf(" + command t%d", f.term)
		cell.Says += ", new command sent"
	}
	return cell
}

// inFlightCell lists the tasks in flight for a work.
func inFlightCell(d *datanode.Datanode, container int8, work datanode.Kind) engine.Cell {
	var values, said []string
	var cell engine.Cell
	for _, p := range taskPlaces {
		for _, c := range d.In(p.place) {
			if isTaskFor(&c, container, work) {
				values = append(values, fmt.Sprintf("%s t%d", p.value, c.Term))
				said = append(said, p.says)
				cell.Slot = p.slot
			}
		}
	}
	cell.Value = strings.Join(values, " + ")
	cell.Says = strings.Join(said, ", ")
	return cell
}

// lostCommands returns the lost commands for a container. A lost command has the current term, was
// not served, and is in no queue. The duplicate of a waiting task is not lost yet.
func (m *model) lostCommands(s *state, n int, container int8) []datanode.Command {
	var all []datanode.Command
	for _, work := range m.distinctWorkKinds() {
		if f := s.fateOf(n, container, work); f.stage == lost || f.stage == lostWithExpired {
			all = append(all, datanode.Command{Container: container, Kind: work, Term: f.term})
		}
	}
	return all
}

// lostCell lists all lost commands of a datanode.
func (m *model) lostCell(s *state, n int) engine.Cell {
	var values, said []string
	for container := int8(1); int(container) <= m.containerCount; container++ {
		for _, c := range m.lostCommands(s, n, container) {
			values = append(values, c.String())
			said = append(said, c.Said())
		}
	}
	return engine.Cell{
		Key:     "lost",
		Label:   "lost commands",
		Value:   kit.List(strings.Join(values, " / ")),
		Says:    kit.List(strings.Join(said, " / ")),
		List:    true,
		Phrases: true,
		Derived: true,
		Pinned:  true,
	}
}
