package card

import (
	"slices"
	"strconv"
	"strings"

	"interleave/engine/export"
	"interleave/engine/sentences"
	"interleave/engine/timeline"
)

// The measures of the timeline.
const (
	laneHeight = 60
	dotSize    = 30
)

// A timelineLane has the key events of a node.
type timelineLane struct {
	title    string
	events   []timelineEvent
	inWindow []bool // by step
}

type timelineEvent struct {
	step       int
	text, look string
}

// newTimeline returns the lanes of a run up to the step shown. If explains is set, the lanes go on to the failure if
// that comes later, and they mark the causes and the race window.
func newTimeline(story export.Narrative, explains bool) (lanes []timelineLane, window string) {
	s, trace, last := story.Account.At.Scenario, story.Account.Forecast.Trace, story.Step
	if explains {
		last = max(last, story.FailureStep())
	}
	for _, c := range s.Components {
		lane := timelineLane{title: s.TitleOf(c.Key), inWindow: make([]bool, last+1)}
		for _, e := range story.Timeline.Events {
			if e.Step <= last && e.Step > 0 && (e.Node == c.Key || e.Node == "" && c.Key == s.Components[0].Key) {
				lane.events = append(lane.events, newTimelineEvent(e, explains))
			}
		}
		if lane.events == nil {
			continue
		}
		for step := 0; step <= last && explains; step++ {
			if fact, nodes := trace.RaceWindow(step); slices.Contains(nodes, c.Key) {
				window, lane.inWindow[step] = fact, true
			}
		}
		lanes = append(lanes, lane)
	}
	return lanes, window
}

func newTimelineEvent(e timeline.Event, explains bool) timelineEvent {
	switch look := e.Look(); {
	case look == "" || look == "cause" && !explains:
		return timelineEvent{e.Step, e.Name, ""} // its count may include later steps
	default:
		return timelineEvent{e.Step, e.Text(), look}
	}
}

// A placedEvent is an event with its lane and the position of its dot.
type placedEvent struct {
	timelineEvent
	lane, x int
}

var nameStyle = style{regular, smallest, ink}

// placeEvents gives the events x positions from 0 to room, in the order of their steps. If they do not fit, it drops
// ordinary events first, beginning with the earliest. Only then does it drop marked events, such as a cause.
func (p *pen) placeEvents(lanes []timelineLane, room int) []placedEvent {
	const most = 24
	var all []placedEvent
	for i, lane := range lanes {
		for _, e := range lane.events {
			all = append(all, placedEvent{e, i, 0})
		}
	}
	slices.SortStableFunc(all, func(a, b placedEvent) int { return a.step - b.step })
	for {
		if len(all) <= most {
			if used := p.pack(all); used <= room {
				for i := range all {
					all[i].x += (room - used) * (2*i + 1) / (2 * len(all))
				}
				return all
			}
		}
		i := slices.IndexFunc(all, func(e placedEvent) bool { return e.look == "" })
		if i < 0 {
			i = len(all) / 2 // the cause comes early, and the failure late
		}
		all = slices.Delete(all, i, i+1)
	}
}

// pack moves the events as far to the left as their names allow, and returns the width that they take.
func (p *pen) pack(all []placedEvent) (used int) {
	ends, x := map[int]int{}, -dotSize
	for i, e := range all {
		half := max(p.measure(nameStyle, e.text), dotSize)/2 + gap
		x = max(x+dotSize+gap/2, ends[e.lane]+half)
		all[i].x, ends[e.lane], used = x, x+half, max(used, x+half)
	}
	return used
}

// drawTimeline draws the lanes that have an event, and returns the y below them.
func (p *pen) drawTimeline(y int, lanes []timelineLane, window string) int {
	all, hasWindow := p.placeEvents(lanes, placesRoom), false
	for i, lane := range lanes {
		if !slices.ContainsFunc(all, func(e placedEvent) bool { return e.lane == i }) {
			continue
		}
		middle := y + laneHeight - dotSize/2 - 4
		p.drawLine(margin, middle-12, nameWidth-gap, style{regular, 18, ink}, lane.title)
		for j, e := range all {
			if !lane.inWindow[e.step] {
				continue
			}
			to := e.x
			if j+1 < len(all) && !slices.Contains(lane.inWindow[e.step:all[j+1].step], false) {
				to = all[j+1].x
			}
			p.fill(box{placesLeft + e.x - dotSize/2, middle - dotSize/2, to - e.x + dotSize, dotSize}.inset(-2), dotSize, amberFill)
			hasWindow = true
		}
		p.fill(box{placesLeft, middle - 1, placesRoom, 2}, 0, rail)
		for _, e := range all {
			if e.lane == i {
				p.drawEvent(placesLeft+e.x, middle, e.timelineEvent)
			}
		}
		y += laneHeight
	}
	if !strings.Contains(window, ": ") { // otherwise the model has named it
		window = "race window: " + window
	}
	if hasWindow {
		p.fill(box{placesLeft, y + 8, 28, 14}, 7, amberFill)
		y = p.drawParagraph(placesLeft+28+gap, y+4, placesRoom-28-gap, 2, style{regular, smallest, dim}, window)
	}
	return p.drawNote(y, describeOmittedEvents(lanes, all)) + gap
}

// describeOmittedEvents counts the key events that have found no room, or returns "".
func describeOmittedEvents(lanes []timelineLane, placed []placedEvent) string {
	omitted := -len(placed)
	for _, lane := range lanes {
		omitted += len(lane.events)
	}
	if omitted == 0 {
		return ""
	}
	return "Not shown: " + sentences.Count(omitted, "earlier event", "earlier events") + "."
}

// drawEvent draws a numbered dot with its centre at x, y, and the name above it.
func (p *pen) drawEvent(x, y int, e timelineEvent) {
	name, dot, number := nameStyle, dim, style{bold, 16, white}
	switch e.look {
	case "":
	case "failure":
		name.colour, dot = red, red
	case "cause":
		name.colour, dot, number.colour = amber, amberSolid, ink
	default:
		name.colour, dot = green, green
	}
	text := strconv.Itoa(e.step)
	across := max(dotSize, p.measure(number, text)+gap)
	p.fill(box{x - across/2, y - dotSize/2, across, dotSize}, dotSize, dot)
	p.drawCentred(x-across/2, y-10, across, number, text)
	p.drawLine(x-p.measure(name, e.text)/2, y-dotSize/2-name.lineHeight()-3, width, name, e.text)
}
