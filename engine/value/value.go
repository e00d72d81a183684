// Package value represents the values of recorded states: numbers, texts, sets, sequences, records and
// maps. The diagram, the list of changes and the exports work on these values, not on their text.
package value

import (
	"strconv"
	"strings"
)

// Kind says what a value is.
type Kind int8

// The kinds.
const (
	None     Kind = iota // there is no value
	Word                 // a name without quotes: a model value, TRUE, FALSE
	Number               // of any length
	Text                 // a string
	Set                  // Items, in the order of the file
	Sequence             // Items by position, from 1
	Record               // Items by field name, in Keys
	Map                  // Items by key, in Keys
	Opaque               // an expression that the tool printed without evaluating it, such as 1..3
)

// Notation records how a file wrote a value, where the Kind alone does not say. [Value.Equal] ignores it.
type Notation int8

// The notations.
const (
	Usual         Notation = iota
	Tuple                  // a Sequence that the file wrote as a tuple
	PlainNumber            // a Number that ITF wrote without "#bigint"
	Variant                // a Record whose one field is the tag, or a Word for a tag with the empty tuple
	RecordVariant          // a Word for a tag with the empty record
	UnitVariant            // a Word for a tag with Apalache's unit value
)

// Value is one value. It is read-only: equal parts may be shared.
type Value struct {
	Kind     Kind
	Notation Notation
	Text     string  // set for a Word, Number, Text or Opaque
	Keys     []Value // set for a Record or Map: Keys[i] is the key of Items[i]
	Items    []Value
}

// Of returns a value without members.
func Of(kind Kind, text string) Value { return Value{Kind: kind, Text: text} }

// List returns a set or a sequence of the items.
func List(kind Kind, items ...Value) Value { return Value{Kind: kind, Items: items} }

// Parts returns the keys of a value as texts: the fields of a record, the keys of a map, or the
// positions of a sequence. Other values have none.
func (v Value) Parts() []string {
	var parts []string
	switch v.Kind {
	case Record, Map:
		for _, key := range v.Keys {
			parts = append(parts, key.Name())
		}
	case Sequence:
		for i := range v.Items {
			parts = append(parts, strconv.Itoa(i+1))
		}
	}
	return parts
}

// Part returns the member for a key of [Value.Parts], and whether there is one.
func (v Value) Part(key string) (Value, bool) {
	if v.Kind == Sequence {
		n, err := strconv.Atoi(key)
		if err != nil || n < 1 || n > len(v.Items) {
			return Value{}, false
		}
		return v.Items[n-1], true
	}
	for i, k := range v.Keys {
		if k.Name() == key {
			return v.Items[i], true
		}
	}
	return Value{}, false
}

// Name returns the value as a name. It is like String, but a text has no quotes.
func (v Value) Name() string {
	if !v.HasMembers() {
		return v.Text
	}
	return v.String()
}

// HasOddSpaces reports whether the value is a text with spaces that nobody would notice without quotes: at either end,
// or repeated in a text of one line.
func (v Value) HasOddSpaces() bool {
	isRepeated := strings.Contains(v.Text, "  ") && !strings.Contains(v.Text, "\n")
	return v.Kind == Text && (isRepeated || strings.TrimSpace(v.Text) != v.Text)
}

// HasMembers reports whether the value is a set, a sequence, a record or a map, even an empty one.
func (v Value) HasMembers() bool { return v.Kind >= Set && v.Kind <= Map }

// PartName returns the key of item i of a sequence, a record or a map, as [Value.Parts] lists it.
func (v Value) PartName(i int) string {
	if v.Kind == Sequence {
		return strconv.Itoa(i + 1)
	}
	return v.Keys[i].Name()
}

// String prints the value in the notation of TLA+, which all pages use.
func (v Value) String() string {
	var b strings.Builder
	v.write(&b)
	return b.String()
}

// bracketsOfKind has the opening and the closing bracket of each kind with members.
var bracketsOfKind = map[Kind][2]string{Set: {"{", "}"}, Sequence: {"<<", ">>"}, Record: {"[", "]"}, Map: {"(", ")"}}

func (v Value) write(b *strings.Builder) {
	brackets, members := bracketsOfKind[v.Kind]
	switch {
	case v.Kind == Text:
		b.WriteString(quote(v.Text))
		return
	case !members:
		b.WriteString(v.Text)
		return
	case v.Kind == Map && len(v.Items) == 0:
		b.WriteString("<<>>") // a function without arguments
		return
	}
	b.WriteString(brackets[0])
	for i := range v.Items {
		b.WriteString(v.memberPrefix(i))
		v.Items[i].write(b)
	}
	b.WriteString(brackets[1])
}

// memberPrefix returns the text in front of member i: the separator, and its key.
func (v Value) memberPrefix(i int) string {
	comma := ", "
	if v.Kind == Map {
		comma = " @@ "
	}
	if i == 0 {
		comma = ""
	}
	switch v.Kind {
	case Record:
		return comma + v.Keys[i].Name() + " |-> "
	case Map:
		return comma + v.Keys[i].String() + " :> "
	}
	return comma
}

var escapes = strings.NewReplacer(`\`, `\\`, `"`, `\"`, "\n", `\n`, "\t", `\t`, "\r", `\r`, "\f", `\f`)

func quote(text string) string { return `"` + escapes.Replace(text) + `"` }
