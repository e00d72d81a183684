package hdds17579

import (
	"fmt"
	"strconv"
	"strings"

	"interleave/engine"
	"interleave/scenarios/kit"
)

func (m *model) processCells(s *state, x int8) []engine.Cell {
	o, n := s.of(x)
	process, link := "UP", "up"
	if o.down {
		process = "DOWN"
	}
	if s.cut.Has(x) {
		link = "cut"
	}
	service, serves := "-", "none"
	if r := &s.service; r.om == x+1 {
		service, serves = fmt.Sprintf("runs on a state through %d", r.view), "running, sees "+seen(r.view)
		if r.done {
			service, serves = fmt.Sprintf("ran on a state through %d", r.view), "done, saw "+seen(r.view)
		}
	}
	cells := []engine.Cell{
		{Key: "role", Label: "role", Value: n.Role.String(), Says: strings.ToLower(n.Role.String())},
		{Key: "term", Label: "term", Value: strconv.Itoa(int(n.Term)), Pinned: true},
		{Key: "calling", Label: "is in notifyLeaderReady", Value: kit.YesNo(o.Calling)},
		{Key: "service", Label: "background service", Value: service, Says: serves},
		{Key: "state", Label: "process", Value: process, Says: map[string]string{"UP": "running", "DOWN": "down"}[process]},
		{Key: "link", Label: "connection", Value: link, Says: map[string]string{"up": "connected", "cut": "partitioned"}[link]},
	}
	if m.indexed {
		leader := "none"
		if l := m.known(s, x); l >= 0 {
			leader = omNames[l]
		}
		cells = append(cells, engine.Cell{Key: "leader", Label: "its leader", Value: leader})
	}
	return cells
}

func (m *model) voterPanel(s *state, x int8) engine.Panel {
	log := m.logStrip(s, x)
	log.Shape = engine.Rows // it stands beside no other log
	return engine.Panel{
		Key: omNames[x], Kind: "voter", Title: omNames[x], Tags: []string{"voter"},
		Tables: []engine.Table{log, {Title: "process", Cells: m.processCells(s, x)[:2]}},
	}
}

func stalledName(held uint8) string {
	var names []string
	for b, name := range bucketNames {
		if held&(1<<b) != 0 {
			names = append(names, name)
		}
	}
	return kit.List(strings.Join(names, " "))
}
