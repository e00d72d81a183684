package recorded

import (
	"errors"
	"fmt"
	"regexp"
	"strings"

	"interleave/engine/value"
)

// quintParser parses values as Quint prints them, into the values that its ITF would give.
type quintParser struct{ rest string }

var quintWord = regexp.MustCompile(`^(?:-?\d+|[\pL_][\pL\pN_]*(?:::[\pL_][\pL\pN_]*)*)`)

func (p *quintParser) take(token string) (ok bool) {
	p.rest, ok = strings.CutPrefix(strings.TrimLeft(p.rest, " \t\n"), token)
	return ok
}

func (p *quintParser) expected(what string) error {
	if p.rest == "" {
		return errors.New("the text ends inside it")
	}
	return fmt.Errorf("%q stands where %s belongs", abbreviate(p.rest, 20), what)
}

func (p *quintParser) word() (string, error) {
	p.take("")
	word := quintWord.FindString(p.rest[:min(len(p.rest), 1000)])
	if word == "" {
		return "", p.expected("a value")
	}
	p.rest = p.rest[len(word):]
	return word, nil
}

func (p *quintParser) value(depth int) (value.Value, error) {
	switch {
	case depth > maxDepth:
		return value.Value{}, errTooDeep
	case p.take(`"`):
		text, rest, ok := strings.Cut(p.rest, `"`) // strings of Quint have no escapes
		if p.rest = rest; !ok {
			return value.Value{}, p.expected("a quote")
		}
		return value.Of(value.Text, text), nil
	case p.take("{"):
		return p.members(value.Record, "}", depth)
	case p.take("["):
		return p.members(value.Sequence, "]", depth)
	case p.take("("):
		return p.tuple(depth)
	case p.take("Set("):
		return p.members(value.Set, ")", depth)
	case p.take("Map("):
		return p.members(value.Map, ")", depth)
	case p.take("List("):
		return p.members(value.Sequence, ")", depth)
	}
	word, err := p.word()
	switch {
	case err != nil:
		return value.Value{}, err
	case word == "true" || word == "false":
		return value.Of(value.Word, strings.ToUpper(word)), nil
	case word[0] == '-' || word[0] >= '0' && word[0] <= '9':
		return value.Of(value.Number, word), nil
	case !p.take("("):
		return bareTag(word, value.Variant), nil
	}
	content, err := p.tuple(depth)
	if len(content.Items) == 1 {
		content = content.Items[0]
	}
	return taggedValue(word, content), err
}

func (p *quintParser) tuple(depth int) (value.Value, error) {
	v, err := p.members(value.Sequence, ")", depth)
	v.Notation = value.Tuple
	return v, err
}

// members parses what follows an opening bracket.
func (p *quintParser) members(kind value.Kind, end string, depth int) (value.Value, error) {
	v := value.Value{Kind: kind}
	for !p.take(end) {
		if len(v.Items) > 0 && !p.take(",") {
			return v, p.expected("a comma or " + end)
		}
		if kind == value.Record || kind == value.Map {
			key, err := p.key(kind, depth)
			if err != nil {
				return v, err
			}
			v.Keys = append(v.Keys, key)
		}
		item, err := p.value(depth + 1)
		if err != nil {
			return v, err
		}
		v.Items = append(v.Items, item)
	}
	return v, nil
}

// key parses "name:" in a record, or "value ->" in a map.
func (p *quintParser) key(kind value.Kind, depth int) (key value.Value, err error) {
	separator := "->"
	if kind == value.Record {
		key.Kind, separator = value.Text, ":"
		key.Text, err = p.word()
	} else {
		key, err = p.value(depth + 1)
	}
	if err == nil && !p.take(separator) {
		err = p.expected(separator)
	}
	return key, err
}
