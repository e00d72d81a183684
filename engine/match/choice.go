package match

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"interleave/engine"
)

// Choice is made where logs name several buckets or containers, or somebody has named a subject.
type Choice struct {
	Kind   string
	Values []Subject
}

// Subject is a bucket, a container, a snapshot or a key that lines of the logs are about.
type Subject struct {
	Name   string
	Lines  int
	Errors int
	Chosen bool
}

// subjects are the kinds of values that a day's log has more of than a model. A run is about one
// value of the first two kinds, unless somebody names more.
var subjects = []string{"bucket", "container", "snapshot", "key"}

// choose makes the diagnosis, and leaves out the lines about other subjects than the named ones or
// the most suspicious one.
func (l *Lines) choose(about []string) error {
	for _, name := range about {
		if !l.has(name) {
			return fmt.Errorf("no line that %s knows is about %s: %s", l.scenario.ID, engine.Quote(name), l.examples())
		}
	}
	asked := map[string]bool{}
	for _, kind := range subjects {
		asked[kind] = l.narrow(kind, func(subject string) bool {
			return slices.ContainsFunc(about, func(name string) bool { return is(subject, name) })
		})
	}
	var suspect string
	suspect, l.diagnosis = l.diagnose()
	for _, kind := range subjects[:2] {
		all := l.subjects(kind)
		if asked[kind] || len(all) < 2 {
			continue
		}
		chosen := all[0].Name
		if kind == l.scenario.Symptoms.Subject && suspect != "" {
			chosen = suspect
		}
		l.narrow(kind, func(subject string) bool { return subject == chosen })
	}
	return nil
}

// is reports whether somebody who says name means a subject: b, v/b or /v/b.
func is(subject, name string) bool {
	subject, name = strings.ToLower(subject), strings.ToLower(strings.Trim(name, "/#"))
	return subject == name || strings.HasSuffix(subject, "/"+name)
}

// has reports whether lines are about a name.
func (l *Lines) has(name string) bool {
	return slices.ContainsFunc(subjects, func(kind string) bool {
		return slices.ContainsFunc(l.subjects(kind), func(s Subject) bool { return is(s.Name, name) })
	})
}

// Several lists the buckets or containers of the lines if there are two or more. A run may be about one of them only.
func (l *Lines) Several() []string {
	for _, kind := range subjects[:2] {
		if all := l.subjects(kind); len(all) > 1 {
			var names []string
			for _, s := range all {
				names = append(names, s.Name)
			}
			return names
		}
	}
	return nil
}

// examples names what the lines are about.
func (l *Lines) examples() string {
	var names []string
	for _, kind := range subjects {
		for _, s := range l.subjects(kind) {
			if len(names) < 5 {
				names = append(names, s.Name)
			}
		}
	}
	if names == nil {
		return "they name no bucket, container, snapshot or key"
	}
	return "they are about " + strings.Join(names, ", ")
}

// subjects lists what the lines are about: first those with errors, then those with the most lines.
func (l *Lines) subjects(kind string) []Subject {
	found := map[string]*Subject{}
	for _, r := range l.records {
		for _, name := range r.about(kind) {
			if found[name] == nil {
				found[name] = &Subject{Name: name}
			}
			found[name].Lines++
			if severity(r.entry.Level) == "ERROR" {
				found[name].Errors++
			}
		}
	}
	var all []Subject
	for _, name := range slices.Sorted(maps.Keys(found)) {
		all = append(all, *found[name])
	}
	slices.SortStableFunc(all, func(a, b Subject) int {
		return cmp.Or(cmp.Compare(b.Errors, a.Errors), cmp.Compare(b.Lines, a.Lines), cmp.Compare(len(a.Name), len(b.Name))) // 2 before 10
	})
	return all
}

// about returns the values of a kind that a line has. A bucket has its volume in front.
func (r record) about(kind string) []string {
	var all []string
	for _, v := range r.named {
		if v.Kind == kind && !slices.Contains(all, v.Log) {
			all = append(all, v.Log)
		}
	}
	if volume := r.value("volume"); kind == "bucket" && len(all) == 1 && volume != "" {
		all[0] = volume + "/" + all[0]
	}
	return all
}

// linked are the kinds of values that belong to one subject.
var linked = []string{"snapshot", "snapshot-id", "key", "bucket"}

// narrow keeps the lines about the chosen subjects of a kind, and those that can be about them. A
// line without a subject belongs to the one whose values it has. It reports whether any is chosen,
// and otherwise keeps all lines.
func (l *Lines) narrow(kind string, chosen func(subject string) bool) bool {
	all, found := l.subjects(kind), false
	for i := range all {
		all[i].Chosen = chosen(all[i].Name)
		found = found || all[i].Chosen
	}
	if !found || len(all) == 1 {
		return found
	}
	l.choices = append(l.choices, Choice{kind, all})
	belongs := map[Value]bool{} // whether a value belongs to a chosen subject
	for _, r := range l.records {
		names := r.about(kind)
		for _, v := range r.named {
			if names != nil && v.Kind != kind && slices.Contains(linked, v.Kind) {
				belongs[v] = belongs[v] || slices.ContainsFunc(names, chosen)
			}
		}
	}
	l.records = slices.DeleteFunc(l.records, func(r record) bool {
		if names := r.about(kind); names != nil {
			return !slices.ContainsFunc(names, chosen)
		}
		return slices.ContainsFunc(r.named, func(v Value) bool {
			ours, known := belongs[v]
			return known && !ours
		})
	})
	return true
}

// completeBuckets adds the volume to lines that name a bucket without it. Such a line takes the
// volume of the next line of its log about that bucket, or else of the last one.
func (l *Lines) completeBuckets() {
	type bucket struct{ component, name string }
	volumes := map[bucket]string{}
	complete := func(i int, r record) {
		b := bucket{r.component, r.value("bucket")}
		if volume := r.value("volume"); volume != "" {
			volumes[b] = volume
		} else if b.name != "" && volumes[b] != "" {
			l.records[i].named = append(r.named, Value{Kind: "volume", Log: volumes[b]})
		}
	}
	for i, r := range slices.Backward(l.records) {
		complete(i, r)
	}
	for i, r := range l.records {
		complete(i, r)
	}
}
