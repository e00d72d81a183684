package read

import (
	"errors"
	"fmt"
	"regexp"
	"strings"

	"interleave/engine/recorded/internal/trace"
	"interleave/engine/value"
)

// quintParser parses values as Quint prints them, into the values that its ITF would give.
type quintParser struct{ rest string }

var quintWord = regexp.MustCompile(`^(?:-?\d+|[\pL_][\pL\pN_]*(?:::[\pL_][\pL\pN_]*)*)`)

func (p *quintParser) consume(token string) (ok bool) {
	p.rest, ok = strings.CutPrefix(strings.TrimLeft(p.rest, " \t\n"), token)
	return ok
}

func (p *quintParser) expectedError(what string) error {
	if p.rest == "" {
		return errors.New("the text ends inside it")
	}
	return fmt.Errorf("%q stands where %s belongs", trace.Abbreviate(p.rest, 20), what)
}

func (p *quintParser) parseWord() (string, error) {
	p.consume("")
	word := quintWord.FindString(p.rest[:min(len(p.rest), 1000)])
	if word == "" {
		return "", p.expectedError("a value")
	}
	p.rest = p.rest[len(word):]
	return word, nil
}

func (p *quintParser) parseValue(depth int) (value.Value, error) {
	switch {
	case depth > maxDepth:
		return value.Value{}, errTooDeep
	case p.consume(`"`):
		text, rest, ok := strings.Cut(p.rest, `"`) // strings of Quint have no escapes
		p.rest = rest
		if !ok {
			return value.Value{}, p.expectedError("a quote")
		}
		return value.Of(value.Text, text), nil
	case p.consume("{"):
		return p.parseMembers(value.Record, "}", depth)
	case p.consume("["):
		return p.parseMembers(value.Sequence, "]", depth)
	case p.consume("("):
		return p.parseTuple(depth)
	case p.consume("Set("):
		return p.parseMembers(value.Set, ")", depth)
	case p.consume("Map("):
		return p.parseMembers(value.Map, ")", depth)
	case p.consume("List("):
		return p.parseMembers(value.Sequence, ")", depth)
	}
	word, err := p.parseWord()
	switch {
	case err != nil:
		return value.Value{}, err
	case word == "true" || word == "false":
		return value.Of(value.Word, strings.ToUpper(word)), nil
	case word[0] == '-' || word[0] >= '0' && word[0] <= '9':
		return value.Of(value.Number, word), nil
	case !p.consume("("):
		return bareTag(word, value.Variant), nil
	}
	content, err := p.parseTuple(depth)
	if len(content.Items) == 1 {
		content = content.Items[0]
	}
	return taggedValue(word, content), err
}

func (p *quintParser) parseTuple(depth int) (value.Value, error) {
	v, err := p.parseMembers(value.Sequence, ")", depth)
	v.Notation = value.Tuple
	return v, err
}

// parseMembers parses what follows an opening bracket.
func (p *quintParser) parseMembers(kind value.Kind, end string, depth int) (value.Value, error) {
	v := value.Value{Kind: kind}
	for !p.consume(end) {
		if len(v.Items) > 0 && !p.consume(",") {
			return v, p.expectedError("a comma or " + end)
		}
		if kind == value.Record || kind == value.Map {
			key, err := p.parseKey(kind, depth)
			if err != nil {
				return v, err
			}
			v.Keys = append(v.Keys, key)
		}
		item, err := p.parseValue(depth + 1)
		if err != nil {
			return v, err
		}
		v.Items = append(v.Items, item)
	}
	return v, nil
}

// parseKey parses "name:" in a record, or "value ->" in a map.
func (p *quintParser) parseKey(kind value.Kind, depth int) (key value.Value, err error) {
	separator := "->"
	if kind == value.Record {
		key.Kind = value.Text
		separator = ":"
		key.Text, err = p.parseWord()
	} else {
		key, err = p.parseValue(depth + 1)
	}
	if err == nil && !p.consume(separator) {
		err = p.expectedError(separator)
	}
	return key, err
}
