package read

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"interleave/engine/internal/input"
	"interleave/engine/recorded/internal/trace"
	"interleave/engine/value"
)

// maxDepth limits the nesting of values. Real ones have fewer than ten levels.
const maxDepth = 200

var errTooDeep = fmt.Errorf("it has more than %d levels of brackets", maxDepth)

func newDecoder(ctx context.Context, text string) *json.Decoder {
	d := json.NewDecoder(input.WithContext(ctx, strings.NewReader(text)))
	d.UseNumber()
	return d
}

// cutJSON reads the JSON value with which text begins, and returns the text after it. An object
// becomes a record with its keys in their order, and an array a sequence.
func cutJSON(ctx context.Context, text string) (v value.Value, rest string, err error) {
	d := newDecoder(ctx, text)
	v, err = decodeJSONValue(d, 0)
	if errors.Is(err, io.ErrUnexpectedEOF) || errors.Is(err, io.EOF) {
		err = errors.New("it is cut")
	}
	return v, text[d.InputOffset():], err
}

// objectLine finds the line with which a JSON document begins, if other text stands around it.
var objectLine = newLineMarker("{", `\{\s*(?:"|$)`)

// topLevelFields returns the beginning of each field's value in the first JSON object of a text,
// as far as the object can be read.
func topLevelFields(text string) map[string]string {
	fields := map[string]string{}
	start := objectLine.index(text)
	if start < 0 {
		return fields
	}
	text = text[start:]
	d := newDecoder(context.Background(), text)
	for _, err := d.Token(); err == nil && d.More(); err = d.Decode(new(json.RawMessage)) {
		key, _ := d.Token() // after an error Decode fails, too
		name, _ := key.(string)
		fields[name] = strings.Join(strings.Fields(trace.TruncateLineForMatching(strings.TrimLeft(text[d.InputOffset():], ": \t\n"))), "")
	}
	return fields
}

var errOtherJSON = errors.New("it is JSON of another kind, which opens only as a file of its own")

// newJSONFormat returns a format whose traces are JSON objects. A file may have several.
func newJSONFormat(name string, is func(fields map[string]string) bool, read func(value.Value) (*ParsedTrace, error)) *format {
	isFormat := func(text string) bool { return is(topLevelFields(text)) }
	return &format{is: isFormat, read: func(ctx context.Context, in source) ([]*ParsedTrace, error) {
		var traces []*ParsedTrace
		for rest := in.text; objectLine.occursIn(rest); {
			rest = rest[objectLine.index(rest):]
			document, after, err := cutJSON(ctx, rest)
			if err == nil && traces != nil && !isFormat(rest) {
				in.leaveOutRest(rest, traces, errOtherJSON)
				break
			}
			var t *ParsedTrace
			if err == nil { // each state of ITF gets the constants
				constants := len(trace.NestedField(document, "params").Items)
				states := len(trace.NestedField(document, "states").Items)
				err = in.reserveMemoryForValues(min(constants*states, maxTraceValues))
			}
			if err == nil {
				t, err = read(document)
			}
			if err != nil && traces == nil {
				return nil, fmt.Errorf("this %s cannot be read: %w", name, err)
			}
			if err != nil {
				in.leaveOutRest(rest, traces, fmt.Errorf("it is no further trace, because %w", err))
				break
			}
			in.lines.useBetween(rest, after)
			traces = append(traces, t)
			rest = after
		}
		return traces, nil
	}}
}

func decodeJSONValue(d *json.Decoder, depth int) (value.Value, error) {
	if depth > maxDepth {
		return value.Value{}, errTooDeep
	}
	token, err := d.Token()
	if err != nil {
		return value.Value{}, err
	}
	switch t := token.(type) {
	case string:
		return value.Of(value.Text, t), nil
	case json.Number:
		return value.Of(value.Number, t.String()), nil
	case bool:
		return value.Of(value.Word, strings.ToUpper(fmt.Sprint(t))), nil
	case json.Delim:
		return decodeJSONMembers(d, t, depth)
	}
	return value.Of(value.Word, "null"), nil
}

func decodeJSONMembers(d *json.Decoder, open json.Delim, depth int) (value.Value, error) {
	v := value.Value{Kind: value.Sequence}
	if open == '{' {
		v.Kind = value.Record
	}
	// Most values have few members. Those are collected on the stack, and copied once.
	const fewMembers = 16
	keys := make([]value.Value, 0, fewMembers)
	items := make([]value.Value, 0, fewMembers)
	for d.More() {
		if v.Kind == value.Record {
			key, err := d.Token()
			if err != nil {
				return v, err
			}
			name, _ := key.(string) // the decoder has checked that
			keys = append(keys, value.Of(value.Text, name))
		}
		item, err := decodeJSONValue(d, depth+1)
		if err != nil {
			return v, err
		}
		items = append(items, item)
	}
	v.Keys = slices.Concat(keys)
	v.Items = slices.Concat(items)
	_, err := d.Token() // the closing bracket
	return v, err
}
