package anchor

import (
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"strings"
)

// This file reads Java only down to declarations and their tokens. That is all that an anchor
// needs, and a user needs no compiler.

// member is a method, a constructor, a field or a type as a source declares it.
type member struct {
	class  string   // "Outer.Inner"; empty for an outermost type
	name   string   // for a constructor, the name of its class
	types  []string // of the parameters, as written, without annotations and generics; nil for all but methods
	field  bool
	tokens []token // the declaration without its leading annotations; for a type, only the part before its body
	at     int     // the index of the name in tokens
}

// qualifiedName returns a name such as "Outer.Inner.method".
func (m member) qualifiedName() string {
	if m.class == "" {
		return m.name
	}
	return m.class + "." + m.name
}

// hashTokens returns a hash that ignores comments, white space and leading
// annotations. It includes the name only if named is set.
func (m member) hashTokens(named bool) string {
	var b strings.Builder
	for i, t := range m.tokens {
		if i != m.at || named {
			b.WriteString(t.text)
		}
		b.WriteByte(0)
	}
	sum := sha256.Sum256([]byte(b.String()))
	return hex.EncodeToString(sum[:8])
}

// parseDeclarations lists what a source declares, outer before inner, in its
// order. What a method, a lambda or an anonymous class declares within its body
// is not listed; it is part of that body.
func parseDeclarations(source string) []member {
	d := javaParser{all: tokenize(source)}
	d.parseTypeBody(0, "")
	return d.members
}

type javaParser struct {
	all     []token
	members []member
}

func (p *javaParser) tokenAt(i int) token {
	if i < len(p.all) {
		return p.all[i]
	}
	return token{}
}

// parseTypeBody reads declarations through the bracket that closes the type.
func (p *javaParser) parseTypeBody(i int, class string) (end int) {
	for i < len(p.all) {
		switch {
		case p.tokenAt(i).is("}"):
			return i + 1
		case p.tokenAt(i).is(";"):
			i++
		case p.tokenAt(i).is("{"):
			i = skipBrackets(p.all, i)
		case p.isAnnotationAt(i):
			i = p.skipAnnotation(i)
		case class == "" && (p.tokenAt(i).is("package") || p.tokenAt(i).is("import")):
			i = p.skipPastSemicolon(i)
		default:
			i = p.parseDeclaration(i, class)
		}
	}
	return i
}

func (p *javaParser) isAnnotationAt(i int) bool {
	return p.tokenAt(i).is("@") && !p.tokenAt(i+1).is("interface")
}

// skipAnnotation returns the index after @Name or @a.b.Name(…).
func (p *javaParser) skipAnnotation(i int) int {
	for i += 2; p.tokenAt(i).is(".") && p.tokenAt(i+1).kind == word; {
		i += 2
	}
	if p.tokenAt(i).is("(") {
		return skipBrackets(p.all, i)
	}
	return i
}

// parseDeclaration parses the declaration that begins at from, and returns the
// index after it.
func (p *javaParser) parseDeclaration(from int, class string) int {
	for i := from; i < len(p.all); {
		switch t := p.tokenAt(i); {
		case p.isAnnotationAt(i):
			i = p.skipAnnotation(i)
		case p.isTypeKeywordAt(i):
			return p.parseType(from, i, class)
		case t.is("("):
			return p.parseMethod(from, i, class)
		case t.is("="), t.is(","), t.is(";"):
			return p.parseFields(from, class)
		case t.is("{") && i > from && p.tokenAt(i-1).is(simpleClassName(class)): // a record's compact constructor
			return p.addMember(member{class: class, name: simpleClassName(class)}, from, i-1, skipBrackets(p.all, i))
		case t.is("{"), t.is("}"):
			return max(skipBrackets(p.all, i), i+1)
		case t.is("<"):
			i = p.skipTypeParameters(i)
		default:
			i++
		}
	}
	return len(p.all)
}

// isTypeKeywordAt reports whether token i begins the declaration of a class, an
// interface, an enum or a record.
func (p *javaParser) isTypeKeywordAt(i int) bool {
	switch t := p.tokenAt(i); {
	case !p.tokenAt(i + 1).isIdentifier():
		return false
	case t.is("class"), t.is("interface"), t.is("enum"):
		return true
	case t.is("record"):
		return p.tokenAt(i+2).is("(") || p.tokenAt(i+2).is("<")
	}
	return false
}

// parseType records the head of a type as one declaration, and then parses its
// body.
func (p *javaParser) parseType(from, i int, class string) int {
	name := p.tokenAt(i + 1).text
	open := i + 2
	for open < len(p.all) && !p.tokenAt(open).is("{") {
		if p.tokenAt(open).is("(") || p.isAnnotationAt(open) {
			open = max(open+1, p.skipAnnotationOrBrackets(open))
			continue
		}
		open++
	}
	p.addMember(member{class: class, name: name}, from, i+1, min(open, len(p.all)))
	inner := member{class: class, name: name}.qualifiedName()
	if p.tokenAt(i).is("enum") {
		return p.parseTypeBody(p.parseEnumConstants(open+1, inner), inner)
	}
	return p.parseTypeBody(open+1, inner)
}

func (p *javaParser) skipAnnotationOrBrackets(i int) int {
	if p.isAnnotationAt(i) {
		return p.skipAnnotation(i)
	}
	return skipBrackets(p.all, i)
}

// parseEnumConstants parses the constants of an enum. A constant with a body of
// its own counts as a type within the enum.
func (p *javaParser) parseEnumConstants(i int, enum string) int {
	for i < len(p.all) && !p.tokenAt(i).is("}") && !p.tokenAt(i).is(";") {
		switch {
		case p.isAnnotationAt(i), p.tokenAt(i).is("("):
			i = p.skipAnnotationOrBrackets(i)
		case p.tokenAt(i).is("{"):
			i = p.parseTypeBody(i+1, enum+"."+p.enumConstantName(i))
		default:
			i++
		}
	}
	return i
}

// enumConstantName returns the name of the constant whose body begins at open.
func (p *javaParser) enumConstantName(open int) string {
	depth := 0
	for i := open - 1; i >= 0; i-- {
		switch t := p.tokenAt(i); {
		case t.is(")"), t.is("}"):
			depth++
		case t.is("("), t.is("{"):
			depth--
		case depth == 0 && t.isIdentifier():
			return t.text
		}
	}
	return ""
}

// parseMethod parses a method or a constructor whose parameters begin at open.
func (p *javaParser) parseMethod(from, open int, class string) int {
	shut := skipBrackets(p.all, open)
	end := shut
	for end < len(p.all) && !p.tokenAt(end).is("{") && !p.tokenAt(end).is(";") && !p.tokenAt(end).is("default") {
		end++
	}
	if p.tokenAt(end).is("{") {
		end = skipBrackets(p.all, end)
	} else {
		end = p.skipPastSemicolon(end)
	}
	types := p.parameterTypes(open+1, shut-1)
	return p.addMember(member{class: class, name: p.tokenAt(open - 1).text, types: types}, from, open-1, end)
}

// parameterTypes returns the types of the parameters between two indexes. The
// result is never nil.
func (p *javaParser) parameterTypes(i, end int) []string {
	types := []string{}
	var words []string
	for i < end {
		switch t := p.tokenAt(i); {
		case p.isAnnotationAt(i):
			i = p.skipAnnotation(i)
			continue
		case t.is("<"):
			i = p.skipTypeParameters(i)
			continue
		case t.is(","):
			types = append(types, parameterType(words))
			words = nil
		case !t.is("final"):
			words = append(words, t.text)
		}
		i++
	}
	if len(words) > 0 {
		types = append(types, parameterType(words))
	}
	return types
}

// parameterType returns a parameter without its name, such as "byte[]" or
// "String...".
func parameterType(words []string) string {
	n := len(words) - 1
	for n > 0 && (words[n] == "[" || words[n] == "]") { // behind the name
		n--
	}
	return strings.Join(slices.Concat(words[:n], words[n+1:]), "")
}

// skipTypeParameters returns the index after the bracket that closes a list of
// type parameters.
func (p *javaParser) skipTypeParameters(i int) int {
	for depth := 0; i < len(p.all); i++ {
		switch t := p.tokenAt(i); {
		case t.is("<"):
			depth++
		case t.is(">"):
			depth--
			if depth == 0 {
				return i + 1
			}
		case t.is(";"), t.is("{"):
			return i
		}
	}
	return i
}

// parseFields parses the fields of one declaration. Each of them gets the whole
// declaration as its text.
func (p *javaParser) parseFields(from int, class string) int {
	end := p.skipPastSemicolon(from)
	value := false // the tokens belong to a field's initializer
	for i := from; i < end; i++ {
		switch t := p.tokenAt(i); {
		case t.is("("), t.is("{"), t.is("["):
			i = skipBrackets(p.all, i) - 1
		case t.is("<") && !value:
			i = p.skipTypeParameters(i) - 1
		case !value && p.tokenAt(i+1).is("="), !value && p.tokenAt(i+1).is(","), !value && i+1 == end-1 && t.isIdentifier():
			value = p.tokenAt(i + 1).is("=")
			p.addMember(member{class: class, name: t.text, field: true}, from, i, end)
		case t.is(",") && p.isFieldName(i+1):
			value = false
		}
	}
	return end
}

// isFieldName reports whether token i looks like a name in a list of fields, such as b in "int a = 1, b;".
func (p *javaParser) isFieldName(i int) bool {
	if !p.tokenAt(i).isIdentifier() {
		return false
	}
	next := p.tokenAt(i + 1)
	return next.is("=") || next.is(",") || next.is(";")
}

// skipPastSemicolon returns the index after the next semicolon outside of
// brackets.
func (p *javaParser) skipPastSemicolon(i int) int {
	for i < len(p.all) && !p.tokenAt(i).is(";") {
		if p.tokenAt(i).is("(") || p.tokenAt(i).is("{") || p.tokenAt(i).is("[") {
			i = skipBrackets(p.all, i)
			continue
		}
		i++
	}
	return min(i+1, len(p.all))
}

func (p *javaParser) addMember(m member, from, name, end int) int {
	m.tokens = p.all[from:end]
	m.at = name - from
	p.members = append(p.members, m)
	return end
}

func simpleClassName(class string) string { return class[strings.LastIndexByte(class, '.')+1:] }
