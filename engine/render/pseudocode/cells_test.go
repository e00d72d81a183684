package pseudocode

import (
	"cmp"
	"fmt"
	"strings"

	"interleave/engine"
)

// observed is a call with the views around its step.
type observed struct {
	*engine.Call
	before, after engine.View
}

func (o observed) was(key string) string {
	cell, _ := o.before.Cell(o.Component + "/" + key)
	return cell.Value
}

func (o observed) is(key string) string {
	cell, _ := o.after.Cell(o.Component + "/" + key)
	return cell.Value
}

func (o observed) changes(key string) bool     { return o.was(key) != o.is(key) }
func (o observed) says(line, text string) bool { return strings.Contains(o.Values[line], text) }

// endsIn reports whether a line that has a value ends in the given one.
func (o observed) endsIn(line, value string) bool {
	return o.Values[line] == "" || value != "" && strings.HasSuffix(o.Values[line], value)
}

// logEnd returns the number of records that a broker has after the step.
func (o observed) logEnd() string {
	end := 0
	for strings.HasPrefix(o.is(fmt.Sprint("log/", end)), "m") {
		end++
	}
	return fmt.Sprint(end)
}

// agreesWithCells has, for each function, whether the values of a call are what its node shows.
var agreesWithCells = map[string]func(observed) bool{
	"bucketContainsSnapshot": func(o observed) bool {
		if o.says("await", "waits") {
			return !o.changes("applied")
		}
		isFound := o.says("live", "yes") || o.says("marker", "yes") || o.says("row", "true") || o.says("unmarked", "true")
		return isFound == (o.is("answer/"+o.is("applied")) == "CONTAINS_SNAPSHOT") &&
			(!o.says("marker", "yes") || strings.HasPrefix(o.was("snapshot-info-cache/s1"), "marker"))
	},
	"createOmSnapshotCheckpoint": func(o observed) bool { return o.says("db", "found") == o.changes("flushed") },
	"getLeaderStatus": func(o observed) bool {
		if o.says("role", "yes") {
			return o.was("status") == "NOT_LEADER"
		}
		applied, _, _ := strings.Cut(o.was("applied"), ":")
		isReady := o.says("ratis", "true") && !o.says("term", "false") && !o.says("waits", "false")
		return o.was("status") == "LEADER_AND_"+o.Values["return"] && isReady == (o.Values["return"] == "READY") &&
			(!o.says("term", "==") || o.Values["term"] == fmt.Sprintf("%s == %s: %t", applied, o.was("term"), applied == o.was("term")))
	},
	"addOMNodeToPeers": func(o observed) bool {
		return strings.Contains(o.is("peers"), omKeys[o.Argument]) && !(o.says("create", "{") && o.says("else", "{")) &&
			strings.Contains(" "+o.is("provider")+" ", " "+omKeys[o.Argument]+" ") == (o.says("else", o.Argument) || o.says("always", o.Argument))
	},
	"downloadSnapshot": func(o observed) bool {
		isKnown := strings.Contains(o.was("provider"), omKeys[o.Argument])
		return o.says("null", "no") == isKnown && (o.says("null", "no") || o.is("install") == "SNAPSHOT_UNAVAILABLE")
	},
	"addToQueue": func(o observed) bool {
		container, term, _ := strings.Cut(o.Argument, ", term ")
		isKept := !o.changes("queue") && strings.Contains(o.is("last-equal/"+container), "t"+term)
		return o.says("queue", "queued") == o.changes("queue") && o.says("keep", "kept") == isKept
	},
	"TaskRunner.run": func(o observed) bool {
		return o.says("stale", "runs") == o.changes("running") && o.says("stale", "dropped") == o.changes("dropping") &&
			(o.Values["requeue"] == "" || o.says("requeue", "yes") == o.changes("queue"))
	},
	"handleGetContainerChecksumInfo": func(o observed) bool { return o.endsIn("send", o.was("container/bcsid")) },
	"advanceContainerBcsIdForFullyCoveredRound": func(o observed) bool {
		bcsid := o.Values["highest"]
		if _, limit, ok := strings.Cut(o.Values["cap"], ", "); ok {
			bcsid = min(bcsid, limit[:1])
		}
		after := o.is("container/bcsid")
		want := max(bcsid, o.was("container/bcsid"))
		return o.says("raise", "→") == o.changes("container/bcsid") && o.endsIn("raise", after) && o.endsIn("raise", want)
	},
	"takeSnapshotImpl": func(o observed) bool {
		return o.endsIn("store", o.Values["read"]) && strings.HasSuffix(cmp.Or(o.Values["store"], o.Values["compare"]), o.is("index")) &&
			(o.Values["compare"] == "" || o.says("compare", "yes") == (o.was("index") >= o.Values["read"]))
	},
	"applyEntryNormal": func(o observed) bool {
		index := o.is("memory-index")
		return o.endsIn("early", index) && o.endsIn("late", index) && o.says("write", "key") == o.changes("revision") &&
			(!o.says("lock", "commit") || o.endsIn("lock", o.is("disk-index")))
	},
	"makeFollowers": func(o observed) bool { return o.endsIn("truncate", o.logEnd()) && o.endsIn("ask", o.logEnd()) },
	"maybeTruncate": func(o observed) bool {
		return o.endsIn("end", o.logEnd()) && (o.says("unknown", "no") || o.endsIn("end", o.was("watermark")))
	},
}

var omKeys = map[string]string{"om1": "a", "om2": "b", "om3": "c"}
