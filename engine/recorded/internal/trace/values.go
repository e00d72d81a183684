package trace

import (
	"regexp"
	"slices"
	"strings"

	"interleave/engine/value"
)

// RecordFromVars returns a record with a field for each variable.
func RecordFromVars(vars []Var) value.Value {
	record := value.Value{Kind: value.Record}
	for _, v := range vars {
		record.Keys = append(record.Keys, value.Of(value.Text, v.Name))
		record.Items = append(record.Items, v.Value)
	}
	return record
}

// ParseOrOpaque parses a value. It returns a text that cannot be parsed as an opaque value.
func ParseOrOpaque(text string) value.Value {
	v, err := value.Parse(text)
	if err != nil {
		return value.Of(value.Opaque, strings.Join(strings.Fields(text), " "))
	}
	return v
}

// NestedField returns the value reached by following field names through nested records, or the
// zero value if one is missing.
func NestedField(v value.Value, names ...string) value.Value {
	for _, name := range names {
		if v.Kind != value.Record {
			return value.Value{}
		}
		v, _ = v.Part(name)
	}
	return v
}

// HasPrefix reports whether long begins with the values of short.
func HasPrefix(long, short []value.Value) bool {
	return len(short) <= len(long) && slices.EqualFunc(long[:len(short)], short, value.Value.Equal)
}

// IsSVGFragment reports whether a value has elements of SVG without the document around them.
func IsSVGFragment(v value.Value) bool {
	text := strings.TrimSpace(v.Text)
	looksLikeMarkup := v.Kind == value.Text && strings.HasSuffix(text, ">") && strings.Contains(text, "=")
	return looksLikeMarkup && fragmentStart.MatchString(TruncateLineForMatching(text))
}

var fragmentStart = regexp.MustCompile(`^<(?:g|circle|ellipse|rect|line|polyline|polygon|path|text|defs|image)[\s>]`)

// TruncateLineForMatching returns as much of a line as a regular expression needs to recognize it.
func TruncateLineForMatching(line string) string { return line[:min(len(line), 300)] }
