package hdds16092_test

// The requests of the second implementation, its cells and its verdicts.

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
)

// request runs a request. An exception is that of an updateID which would fall.
func (t refTables) request(text string, i int) (answer string, exception bool) {
	words := strings.Fields(text)
	name := words[1]
	key, there := t.keys[name]
	newer := there && key.updateID > i
	switch words[0] {
	case "CreateKey":
		if newer {
			return "", true
		}
		t.open[name] = true
	case "CommitKey":
		if !t.open[name] {
			return "KEY_NOT_FOUND", false
		}
		delete(t.open, name)
		t.keys[name] = refKey{"new", i}
	case "DeleteKey":
		if !there || newer {
			return "KEY_NOT_FOUND", newer
		}
		delete(t.keys, name)
		t.deleted[key.data] = true
	case "SetTimes":
		if !there || newer {
			return "KEY_NOT_FOUND", newer
		}
		t.keys[name] = refKey{key.data, i}
	case "RenameKey":
		if _, taken := t.keys[words[2]]; taken {
			return "KEY_ALREADY_EXISTS", false
		}
		if !there || newer {
			return "KEY_NOT_FOUND", newer
		}
		delete(t.keys, name)
		t.keys[words[2]] = refKey{key.data, i}
	}
	return "OK", false
}

// Cells are those that say where an OM is and what it has.
func (r *reference) Cells() map[string]string {
	cells := map[string]string{}
	for n, o := range r.oms {
		om := fmt.Sprintf("om%d/", n+1)
		cells[om+"index"] = strconv.Itoa(o.transactionInfo)
		cells[om+"rows"] = strconv.Itoa(o.highest)
		cells[om+"applied"] = strconv.Itoa(o.lastApplied)
		cells[om+"state"] = o.state
		cells[om+"deleted"] = words(slices.Sorted(maps.Keys(o.db.deleted)))
		var buffer []string
		for _, i := range o.buffer {
			buffer = append(buffer, strconv.Itoa(i))
		}
		cells[om+"buffer"] = words(buffer)
		for _, name := range []string{"tmp", "data"} {
			cells[om+"key/"+name], cells[om+"key/"+name+"-update"] = r.row(o.db, name)
			cells[om+"key-cache/"+name], cells[om+"key-cache/"+name+"-update"] = r.row(o.cache, name)
		}
		for i, request := range r.log {
			if request != "CONF" {
				cells[fmt.Sprint(om, "answer/", i+1)] = or(o.answers[i+1], "-")
			}
		}
	}
	return cells
}

func (r *reference) row(t refTables, name string) (data, update string) {
	key, there := t.keys[name]
	if !there {
		return "absent", "-"
	}
	return key.data, strconv.Itoa(key.updateID)
}

func words(all []string) string { return or(strings.Join(all, " "), "empty") }

func or(text, nothing string) string {
	if text == "" {
		return nothing
	}
	return text
}

// Fails judges the properties that have to hold in every state.
func (r *reference) Fails() map[string]bool {
	b := map[string]bool{}
	for _, o := range r.oms {
		b["index-covers"] = b["index-covers"] || o.highest > o.transactionInfo
		b["no-termination"] = b["no-termination"] || o.state == "TERMINATED"
		for i := o.highest + 1; i <= o.transactionInfo; i++ {
			b["index-true"] = b["index-true"] || r.log[i-1] != "CONF"
		}
		for data := range o.db.deleted {
			b["blocks-kept"] = b["blocks-kept"] || data != r.keeps
		}
		for _, p := range r.oms {
			for i, answer := range o.answers {
				b["agreement"] = b["agreement"] || p.answers[i] != "" && p.answers[i] != answer
			}
			b["state-agreement"] = b["state-agreement"] || r.done(o) && r.done(p) && !same(o.db, p.db)
		}
	}
	return b
}

func (r *reference) done(o *refOM) bool {
	return o.state == "UP" && o.entries == len(r.log) && len(o.buffer) == 0 && o.flushed == 0
}

// same reports whether two databases have the same data under the same names, and the
// same to be deleted. How often a row was written does not matter.
func same(a, b refTables) bool {
	return maps.EqualFunc(a.keys, b.keys, func(x, y refKey) bool { return x.data == y.data }) && maps.Equal(a.deleted, b.deleted)
}
