package draw

import (
	"slices"
	"strings"
	"unicode/utf8"

	"interleave/engine/recorded/internal/trace"
	"interleave/engine/scene/nested"
	"interleave/engine/value"
)

// Limits of a slot in the rows of processes.
const (
	maxEntryFields = 3
	maxEntryText   = 16 // letters of a field
	maxValueFields = 8
	maxValueLine   = 44 // letters
	maxFieldLevels = 3
)

// A slotFormat says how the values of a column are shortened.
type slotFormat struct {
	order        []string       // all fields, in the order in which the file first has them
	ranks        map[string]int // how well each field tells values apart; higher is better, and 0 is useless
	fields       int            // how many fields a value shows
	letters      int            // how many letters each field may have
	width, lines int
}

// A flatRecord has the fields of a record and of those inside it, by paths such as "value.key". Any
// other value is one field without a name.
type flatRecord struct {
	names  []string
	values map[string]value.Value
}

func flatten(v value.Value) flatRecord {
	r := flatRecord{values: map[string]value.Value{}}
	r.add("", v, 0)
	return r
}

func (r *flatRecord) add(path string, v value.Value, level int) {
	isRecord := v.Kind == value.Record && len(v.Items) > 0 && len(r.names)+len(v.Items) <= maxSample
	if !isRecord || level == maxFieldLevels {
		r.names = append(r.names, path)
		r.values[path] = v
		return
	}
	if level > 0 && !strings.HasSuffix(path, " ") {
		path += "."
	}
	if v.Notation == value.Variant { // its tag stays in a short name
		r.add(path+v.Keys[0].Text+" ", v.Items[0], level+1)
		return
	}
	for i, key := range v.Keys {
		r.add(path+key.Text, v.Items[i], level+1)
	}
}

// shortName returns the last element of a path, unless another field ends in it too.
func (r flatRecord) shortName(path string) string {
	name := trace.LastPathElement(path)
	if slices.ContainsFunc(r.names, func(other string) bool { return other != path && trace.LastPathElement(other) == name }) {
		return path
	}
	return name
}

// fieldOf returns the named field of each record, or the zero value for a record that lacks the field.
func fieldOf(records []flatRecord, name string) []value.Value {
	values := make([]value.Value, len(records))
	for i, r := range records {
		values[i] = r.values[name]
	}
	return values
}

// newEntryFormat returns the format for entries of a sequence, with a line for each field.
func newEntryFormat(sample []value.Value) slotFormat {
	f := slotFormat{letters: maxEntryText}
	records, needed := f.rankFields(sample)
	f.fields = min(max(2, needed), maxEntryFields, len(f.order))
	if len(f.order) == 1 && f.order[0] == "" { // it may wrap
		f.letters *= 2
	}
	f.lines = f.fields
	for _, r := range records {
		for _, name := range f.chooseFields(r, slotValue{}) {
			f.width = max(f.width, min(f.measureField(r, name), trace.MaxSummary))
		}
	}
	return f
}

// newValueFormat returns the format for whole values, whose fields follow each other.
func newValueFormat(sample []value.Value) slotFormat {
	f := slotFormat{fields: maxValueFields, letters: 2 * maxValueLine}
	records, _ := f.rankFields(sample)
	if len(f.order) > 1 {
		f.letters = trace.MaxSummary
	}
	length := 0
	for _, r := range records {
		sum := 0
		for _, name := range f.chooseFields(r, slotValue{}) {
			sum += f.measureField(r, name) + 2
		}
		length = max(length, sum)
	}
	f.width = max(min(length, trace.MaxSummary), length*3/5)
	f.lines = 2
	return f
}

func (f slotFormat) measureField(r flatRecord, name string) int {
	return utf8.RuneCountInString(r.shortName(name)) + 1 + min(f.letters, utf8.RuneCountInString(trace.SummarizeValue(r.values[name], f.letters)))
}

// rankFields sets f.order and f.ranks from a sample of values. The best field tells the most values apart. The next
// best tells apart the most values that still look alike, and so on. The remaining fields rank higher the rarer
// their values are. It returns the flattened values, and the number of fields that are needed to tell them apart.
func (f *slotFormat) rankFields(sample []value.Value) (records []flatRecord, needed int) {
	for _, v := range sample {
		r := flatten(v)
		records = append(records, r)
		for _, name := range r.names {
			if len(f.order) < maxSample && !slices.Contains(f.order, name) {
				f.order = append(f.order, name)
			}
		}
	}
	f.ranks = map[string]int{}
	classes := map[string][]int{}
	for _, name := range f.order {
		values := fieldOf(records, name)
		classes[name] = trace.FirstEqualPositions(values)
		holders := map[int]int{}
		commonest := 0
		for i, class := range classes[name] {
			if values[i].Kind != value.None {
				holders[class]++
				commonest = max(commonest, holders[class])
			}
		}
		f.ranks[name] = len(records) - commonest
	}
	for alike := make([]int, len(records)); ; needed++ {
		best := -1
		finest := alike
		for i, name := range f.order {
			if finer := refineClasses(alike, classes[name]); slices.Max(finer) > slices.Max(finest) {
				best = i
				finest = finer
			}
		}
		if best < 0 {
			return records, needed
		}
		f.ranks[f.order[best]] = len(records) + len(f.order) - needed
		alike = finest
	}
}

// refineClasses combines two classifications of the same values. Two values share a class in the result only if
// they share a class in both. The new classes are numbered from 0. If second is nil, it returns a copy of first.
func refineClasses(first, second []int) []int {
	numbers := map[[2]int]int{}
	refined := slices.Clone(first)
	for i := range second {
		pair := [2]int{first[i], second[i]}
		if _, ok := numbers[pair]; !ok {
			numbers[pair] = len(numbers)
		}
		refined[i] = numbers[pair]
	}
	return refined
}

// chooseFields returns the fields to show for a value. It prefers the fields that the caption names, then other
// fields that differ in the slot, and then the fields with the highest rank.
func (f slotFormat) chooseFields(r flatRecord, v slotValue) []string {
	names := f.inOrder(r.names)
	slices.SortStableFunc(names, func(a, b string) int { return f.ranks[b] - f.ranks[a] })
	slices.SortStableFunc(names, func(a, b string) int { return trace.Vote(v.differs[b], v.differs[a]) })
	slices.SortStableFunc(names, func(a, b string) int {
		return trace.Vote(slices.Contains(v.named, b), slices.Contains(v.named, a))
	})
	return f.inOrder(names[:min(len(names), f.fields)])
}

// inOrder returns fields in the order that all values of the column share.
func (f slotFormat) inOrder(names []string) []string {
	names = slices.Sorted(slices.Values(names))
	slices.SortStableFunc(names, func(a, b string) int { return slices.Index(f.order, a) - slices.Index(f.order, b) })
	return names
}

// A slotValue is a value of a column, with the place for its texts.
type slotValue struct {
	value   value.Value
	differs map[string]bool // the fields that differ between the rows of its slot
	named   []string        // the fields that differ in this slot for the first time
	shown   *nested.AlignedValue
}

// differingFields returns the fields in which some values are not all equal.
func differingFields(values []value.Value) map[string]bool {
	records := make([]flatRecord, len(values))
	differs := map[string]bool{}
	for i, v := range values {
		records[i] = flatten(v)
	}
	for _, r := range records {
		for _, name := range r.names {
			differs[name] = !areAllEqual(fieldOf(records, name))
		}
	}
	return differs
}

// describe sets the summary and the fields of all values that a column shows.
func (f slotFormat) describe(all []slotValue) {
	values := make([]value.Value, len(all))
	records := make([]flatRecord, len(all))
	for i, v := range all {
		values[i] = v.value
		records[i] = flatten(v.value)
	}
	short := map[string][]string{}
	long := map[string][]string{}
	summaries := make([]string, len(all))
	for i, v := range all {
		chosen := f.chooseFields(records[i], v)
		for _, name := range f.inOrder(records[i].names) {
			if long[name] == nil {
				field := fieldOf(records, name)
				short[name] = trace.ShortenApart(field, f.letters)
				long[name] = trace.ShortenApart(field, trace.MaxLeaf)
			}
			v.shown.Fields = append(v.shown.Fields, nested.AlignedField{Name: name, Text: long[name][i], Differs: v.differs[name]})
			if slices.Contains(chosen, name) {
				v.shown.Summary = append(v.shown.Summary, nested.AlignedField{
					Name:    records[i].shortName(name),
					Text:    short[name][i],
					Differs: v.differs[name],
				})
				summaries[i] += records[i].shortName(name) + " " + short[name][i] + "\n"
			}
		}
	}
	for i, tag := range trace.TagLookalikes(summaries, trace.FirstEqualPositions(values)) {
		shown := all[i].shown
		shown.Summary[len(shown.Summary)-1].Text += tag
		if slices.Equal(shown.Summary, shown.Fields) {
			shown.Fields = nil
		}
	}
}
