package value

import (
	"errors"
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"
)

// maxDepth limits the nesting of values. Real ones have fewer than ten levels.
const maxDepth = 200

// Parse reads a value in the notation of TLA+, as TLC and Apalache print it, also over several
// lines. What it does not know, or what is nested too deeply, becomes an Opaque value.
func Parse(text string) (Value, error) {
	p := parser{text: text}
	v, err := p.parseExpression(0)
	if err != nil {
		return Value{}, err
	}
	p.skipSpace()
	if p.at < len(p.text) {
		return Value{}, fmt.Errorf("%q stands behind a complete value", p.previewRest())
	}
	return v, nil
}

type parser struct {
	text string
	at   int

	unbalanced bool // a bracket or a string is never closed, so no outer value can be read either
}

// previewRest returns up to 20 bytes of the unread text, for an error message.
func (p *parser) previewRest() string {
	rest := p.text[p.at:]
	if len(rest) > 20 {
		rest = rest[:20]
		for !utf8.ValidString(rest) {
			rest = rest[:len(rest)-1]
		}
	}
	return rest
}

func (p *parser) skipSpace() {
	for p.at < len(p.text) && strings.IndexByte(" \t\r\n", p.text[p.at]) >= 0 {
		p.at++
	}
}

// consume moves past a sign and reports true, if that sign comes next.
func (p *parser) consume(sign string) bool {
	p.skipSpace()
	if !strings.HasPrefix(p.text[p.at:], sign) {
		return false
	}
	p.at += len(sign)
	return true
}

// parseExpression reads a value, or a function like "a :> 1 @@ b :> 2" without brackets around it.
func (p *parser) parseExpression(depth int) (Value, error) {
	function := Value{Kind: Map}
	for first := true; ; first = false {
		v, err := p.parseValue(depth)
		if err != nil {
			return v, err
		}
		switch {
		case p.consume(":>"):
			item, err := p.parseValue(depth)
			if err != nil {
				return item, err
			}
			function.Keys = append(function.Keys, v)
			function.Items = append(function.Items, item)
		case first && !strings.HasPrefix(p.text[p.at:], "@@"):
			return v, nil
		case v.Kind == Map:
			function.Keys = append(function.Keys, v.Keys...)
			function.Items = append(function.Items, v.Items...)
		default:
			return v, fmt.Errorf("%q stands where :> belongs", p.previewRest())
		}
		if !p.consume("@@") {
			return function, nil
		}
	}
}

func (p *parser) parseValue(depth int) (Value, error) {
	if depth > maxDepth {
		return Value{}, fmt.Errorf("it has more than %d levels of brackets", maxDepth)
	}
	p.skipSpace()
	from := p.at
	v, err := p.parseKnownSyntax(depth + 1)
	if err == nil && !p.atEndOfValue() { // such as 1..3 or [Nodes -> {1, 2}], which TLC did not work out
		err = fmt.Errorf("%q stands where a value ends", p.previewRest())
	}
	if err != nil && !p.unbalanced {
		p.at = from
		v, err = p.parseOpaque(err)
		p.unbalanced = err != nil && p.at == len(p.text)
	}
	return v, err
}

func (p *parser) parseKnownSyntax(depth int) (Value, error) {
	switch {
	case p.consume(`"`):
		return p.parseString()
	case p.consume("<<"):
		return p.parseList(Sequence, ">>", depth)
	case p.consume("{"):
		return p.parseList(Set, "}", depth)
	case p.consume("["):
		return p.parseRecord(depth)
	case p.consume("("):
		return p.parseParenthesized(depth)
	case p.consume("SetAsFun("):
		return p.parseSetAsFun(depth)
	case p.consume("Variant("):
		return p.parseVariant(depth)
	}
	return p.parseWord()
}

// atEndOfValue reports whether what comes next can stand behind a value.
func (p *parser) atEndOfValue() bool {
	p.skipSpace()
	if p.at == len(p.text) {
		return true
	}
	for _, sign := range []string{",", ">>", "}", "]", ")", ":>", "@@"} {
		if strings.HasPrefix(p.text[p.at:], sign) {
			return true
		}
	}
	return false
}

// parseString reads a string whose opening quote has been consumed.
func (p *parser) parseString() (Value, error) {
	var b strings.Builder
	for ; p.at < len(p.text); p.at++ {
		c := p.text[p.at]
		if c == '"' {
			p.at++
			return Of(Text, b.String()), nil
		}
		if c == '\\' && p.at+1 < len(p.text) {
			p.at++
			c = p.text[p.at]
			if i := strings.IndexByte("ntrf", c); i >= 0 {
				c = "\n\t\r\f"[i]
			}
		}
		b.WriteByte(c)
	}
	return Value{}, fmt.Errorf("a text has no closing quote")
}

func (p *parser) parseList(kind Kind, end string, depth int) (Value, error) {
	v := Value{Kind: kind}
	for !p.consume(end) {
		if len(v.Items) > 0 && !p.consume(",") {
			return v, fmt.Errorf("%q stands where %q or a comma belongs", p.previewRest(), end)
		}
		item, err := p.parseExpression(depth)
		if err != nil {
			return v, err
		}
		v.Items = append(v.Items, item)
	}
	return v, nil
}

func (p *parser) parseRecord(depth int) (Value, error) {
	v := Value{Kind: Record}
	for !p.consume("]") {
		if len(v.Items) > 0 && !p.consume(",") {
			return v, fmt.Errorf("%q stands where %q or a comma belongs", p.previewRest(), "]")
		}
		name, err := p.parseWord()
		if err != nil {
			return v, err
		}
		if !p.consume("|->") {
			return v, fmt.Errorf("%q stands where |-> belongs", p.previewRest())
		}
		item, err := p.parseExpression(depth)
		if err != nil {
			return v, err
		}
		v.Keys = append(v.Keys, Of(Text, name.Text))
		v.Items = append(v.Items, item)
	}
	return v, nil
}

func (p *parser) parseParenthesized(depth int) (Value, error) {
	v, err := p.parseExpression(depth)
	if err == nil && !p.consume(")") {
		err = fmt.Errorf("%q stands where @@ or ) belongs", p.previewRest())
	}
	return v, err
}

// parseSetAsFun reads the argument of Apalache's SetAsFun({<<key, value>>, …}).
func (p *parser) parseSetAsFun(depth int) (Value, error) {
	pairs, err := p.parseParenthesized(depth)
	if err != nil {
		return pairs, err
	}
	v := Value{Kind: Map}
	for _, pair := range pairs.Items {
		if len(pair.Items) == 2 {
			v.Keys = append(v.Keys, pair.Items[0])
			v.Items = append(v.Items, pair.Items[1])
		}
	}
	if pairs.Kind != Set || len(v.Items) < len(pairs.Items) {
		return v, errors.New("SetAsFun needs a set of pairs")
	}
	return v, nil
}

// parseVariant reads the arguments of Apalache's Variant("Tag", value). Without content it is a
// name, and otherwise a record with one field.
func (p *parser) parseVariant(depth int) (Value, error) {
	args, err := p.parseList(Sequence, ")", depth)
	if err != nil {
		return args, err
	}
	if len(args.Items) != 2 || args.Items[0].Kind != Text {
		return args, errors.New("a variant needs a tag and a value")
	}
	tag := args.Items[0]
	content := args.Items[1]
	isUnitRecord := content.Kind == Record && len(content.Items) == 1 && content.Items[0].Text == "UNIT"
	if isUnitRecord || content.Text == "U_OF_UNIT" {
		return Value{Kind: Word, Notation: UnitVariant, Text: tag.Text}, nil
	}
	return Value{Kind: Record, Notation: Variant, Keys: []Value{tag}, Items: []Value{content}}, nil
}

// parseWord reads a number or a name.
func (p *parser) parseWord() (Value, error) {
	p.skipSpace()
	from := p.at
	if p.at < len(p.text) && p.text[p.at] == '-' {
		p.at++
	}
	digits := true
	for p.at < len(p.text) {
		r, size := utf8.DecodeRuneInString(p.text[p.at:])
		if r != '_' && r != '!' && !unicode.IsLetter(r) && !unicode.IsDigit(r) {
			break
		}
		digits = digits && r >= '0' && r <= '9'
		p.at += size
	}
	text := p.text[from:p.at]
	switch {
	case text == "" || text == "-":
		p.at = from
		return Value{}, fmt.Errorf("%q is no value", p.previewRest())
	case digits:
		return Of(Number, text), nil
	}
	return Of(Word, text), nil
}

// parseOpaque takes the text up to the end of a value as it is. It fails with why if the brackets
// do not match or the text is empty.
func (p *parser) parseOpaque(why error) (Value, error) {
	from := p.at
	var open []byte
	for ; p.at < len(p.text); p.at++ {
		switch c := p.text[p.at]; c {
		case '"':
			p.at++
			if _, err := p.parseString(); err != nil {
				return Value{}, err
			}
			p.at--
		case '(', '[', '{':
			open = append(open, c)
		case ')', ']', '}':
			if len(open) == 0 {
				return p.opaqueValueFrom(from, why)
			}
			if pairs := "()[]{}<>"; pairs[strings.IndexByte(pairs, open[len(open)-1])+1] != c {
				return Value{}, why
			}
			open = open[:len(open)-1]
		case ',':
			if len(open) == 0 {
				return p.opaqueValueFrom(from, why)
			}
		case '<', '>', '@', ':':
			switch sign := p.text[p.at:min(p.at+2, len(p.text))]; {
			case sign == "<<":
				open = append(open, '<')
				p.at++
			case sign == ">>" && len(open) > 0 && open[len(open)-1] == '<':
				open = open[:len(open)-1]
				p.at++
			case len(open) == 0 && (sign == ">>" || sign == "@@" || sign == ":>"):
				return p.opaqueValueFrom(from, why)
			}
		}
	}
	if len(open) > 0 {
		return Value{}, why
	}
	return p.opaqueValueFrom(from, why)
}

// opaqueValueFrom returns the text between the given offset and the parser's position as an opaque
// value. It fails with why if that text is empty.
func (p *parser) opaqueValueFrom(from int, why error) (Value, error) {
	text := strings.Join(strings.Fields(p.text[from:p.at]), " ")
	if text == "" {
		return Value{}, why
	}
	return Of(Opaque, text), nil
}
