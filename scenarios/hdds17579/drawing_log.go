package hdds17579

import (
	"fmt"

	"interleave/engine/ozone/raft"
	"interleave/engine/scene"
	"interleave/scenarios/kit"
)

// drawLabelledLog returns the log with the name of each entry.
func (d omDrawing) drawLabelledLog() scene.Place {
	const roomForWords = 6 // slots
	log := d.s.ring.DrawLog(omNames, d.x, d.logSlots())
	hasRoom := d.logSlots() <= roomForWords
	for i := int8(1); i <= min(d.log.Last, d.logSlots()); i++ {
		item := &log.Items[i-1]
		w := d.writeAt(d.log, i)
		switch {
		case w > 0:
			item.Sub = writeName(w)
		case hasRoom:
			item.Sub = "startup"
			item.Term = "Configuration entry"
		default:
			item.Sub = "start"
		}
	}
	return log
}

// drawVoterLog returns the log of an OM that only votes. The model has no commit index for that OM, so an entry is
// drawn as committed if another OM has committed it.
func (d omDrawing) drawVoterLog() scene.Place {
	log := d.drawLabelledLog()
	committed := int8(0)
	for x := range d.s.ring {
		committed = max(committed, min(d.s.ring[x].Commit, raft.Common(d.log, &d.s.ring[x])))
	}
	for i := range committed {
		log.Items[i].Uncommitted = false
	}
	log.Data = d.log.LogData(d.logSlots())
	log.Data.Position = int(committed)
	log.Data.Progress = nil
	log.Placement = scene.InRow
	return log
}

func (d omDrawing) drawRaftLog() scene.Place {
	log := d.drawLabelledLog()
	o := d.om
	log.Essential = d.isNewLeader()
	log.Flows = true
	log.Cells = d.places.Cells("start-index")
	log.Data = d.log.LogData(d.logSlots(),
		scene.Progress{Index: int(o.Level(d.log, true)), Behind: "applied fewer", Volatile: true},
		scene.Progress{Index: int(o.Flushed), Behind: "flushed fewer"})
	log.Data.Progress = append(log.Data.Progress, scene.Progress{Index: int(o.Handed), Behind: "queued fewer", Volatile: true})
	for i := int8(1); i <= d.logSlots(); i++ {
		item := &log.Items[i-1]
		item.Cells = append(item.Cells, d.key+"/state/"+item.Text)
		isWrite := d.writeAt(d.log, i) > 0
		if !isWrite && i <= d.log.Last {
			item.Cells = append(item.Cells, d.key+"/applied")
		}
		if i > d.log.Last {
			continue
		}
		switch {
		case i > o.Handed:
			item.Flag = scene.Cause.If(d.isMissed(i))
		case i <= o.Flushed || !isWrite && i <= o.Applied:
			item.Look = scene.Flushed
		case i <= o.Level(d.log, true):
			item.Look = scene.Applied
		case isWrite:
			item.Look = scene.Blocked // in the apply queue
		}
	}
	mark := func(label, term string, through int8, cells ...string) scene.Mark {
		return scene.Mark{
			Label:   fmt.Sprintf("%s %d", label, through),
			Term:    term,
			Through: int(min(through, d.logSlots())),
			Cells:   d.places.Cells(cells...),
		}
	}
	log.Marks = []scene.Mark{
		d.log.DrawCommit(d.key, o.down, raft.Plain),
		mark("Ratis applied", "Apply queue", o.Handed, "ratis-applied"),
		mark("OM applied", "Apply", o.Level(d.log, true), "executed", "execution-queue"),
	}
	log.Marks[2].Flag = scene.Cause.If(d.isReadyTooEarly() && isStaleRead(d.context))
	if d.usesReadIndex {
		passed := mark("ReadIndex passed", "ReadIndex", o.Level(d.log, d.versions[d.x].NotifiesInOrder), "read-notified")
		passed.Flag = scene.Cause.If(isStaleRead(d.context) && d.s.client.read.om == d.x && d.log.Transaction(int8(passed.Through)) > o.Executed)
		log.Marks = append(log.Marks, passed)
	}
	if d.mayTakeOver() { // these three numbers decide when it reports ready
		log.Marks[1].Sentence = fmt.Sprintf("Ratis counts %d as applied", o.Handed)
		log.Marks[2].Sentence = fmt.Sprintf("the OM has applied %d", o.Level(d.log, true))
		log.Marks = append(log.Marks, scene.Mark{
			Sentence: "last applied index " + d.describeLastApplied() + kit.Only(o.Flushed < o.Executed, " (until\u00a0flush)"),
			Term:     "Applied index",
			Through:  int(min(o.Applied, d.logSlots())),
			Flag:     scene.Cause.If(d.isNeverReady()),
			Cells:    d.places.Cells("applied"),
		})
	}
	return log
}

func (d omDrawing) describeLastApplied() string {
	return fmt.Sprintf("%d, term %d", d.om.Applied, d.log.At(d.om.Applied).Term)
}
