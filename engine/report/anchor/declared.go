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

func (d *javaParser) tokenAt(i int) token {
	if i < len(d.all) {
		return d.all[i]
	}
	return token{}
}

// parseTypeBody reads declarations through the bracket that closes the type.
func (d *javaParser) parseTypeBody(i int, class string) (end int) {
	for i < len(d.all) {
		switch {
		case d.tokenAt(i).is("}"):
			return i + 1
		case d.tokenAt(i).is(";"):
			i++
		case d.tokenAt(i).is("{"):
			i = skipBrackets(d.all, i)
		case d.isAnnotationAt(i):
			i = d.skipAnnotation(i)
		case class == "" && (d.tokenAt(i).is("package") || d.tokenAt(i).is("import")):
			i = d.skipPastSemicolon(i)
		default:
			i = d.parseDeclaration(i, class)
		}
	}
	return i
}

func (d *javaParser) isAnnotationAt(i int) bool {
	return d.tokenAt(i).is("@") && !d.tokenAt(i+1).is("interface")
}

// skipAnnotation returns the index after @Name or @a.b.Name(…).
func (d *javaParser) skipAnnotation(i int) int {
	for i += 2; d.tokenAt(i).is(".") && d.tokenAt(i+1).kind == word; {
		i += 2
	}
	if d.tokenAt(i).is("(") {
		return skipBrackets(d.all, i)
	}
	return i
}

// parseDeclaration parses the declaration that begins at from, and returns the
// index after it.
func (d *javaParser) parseDeclaration(from int, class string) int {
	for i := from; i < len(d.all); {
		switch t := d.tokenAt(i); {
		case d.isAnnotationAt(i):
			i = d.skipAnnotation(i)
		case d.isTypeKeywordAt(i):
			return d.parseType(from, i, class)
		case t.is("("):
			return d.parseMethod(from, i, class)
		case t.is("="), t.is(","), t.is(";"):
			return d.parseFields(from, class)
		case t.is("{") && i > from && d.tokenAt(i-1).is(simpleClassName(class)): // a record's compact constructor
			return d.addMember(member{class: class, name: simpleClassName(class)}, from, i-1, skipBrackets(d.all, i))
		case t.is("{"), t.is("}"):
			return max(skipBrackets(d.all, i), i+1)
		case t.is("<"):
			i = d.skipTypeParameters(i)
		default:
			i++
		}
	}
	return len(d.all)
}

// isTypeKeywordAt reports whether token i begins the declaration of a class, an
// interface, an enum or a record.
func (d *javaParser) isTypeKeywordAt(i int) bool {
	switch t := d.tokenAt(i); {
	case !d.tokenAt(i + 1).isIdentifier():
		return false
	case t.is("class"), t.is("interface"), t.is("enum"):
		return true
	case t.is("record"):
		return d.tokenAt(i+2).is("(") || d.tokenAt(i+2).is("<")
	}
	return false
}

// parseType records the head of a type as one declaration, and then parses its
// body.
func (d *javaParser) parseType(from, i int, class string) int {
	name := d.tokenAt(i + 1).text
	open := i + 2
	for open < len(d.all) && !d.tokenAt(open).is("{") {
		if d.tokenAt(open).is("(") || d.isAnnotationAt(open) {
			open = max(open+1, d.skipAnnotationOrBrackets(open))
			continue
		}
		open++
	}
	d.addMember(member{class: class, name: name}, from, i+1, min(open, len(d.all)))
	inner := member{class: class, name: name}.qualifiedName()
	if d.tokenAt(i).is("enum") {
		return d.parseTypeBody(d.parseEnumConstants(open+1, inner), inner)
	}
	return d.parseTypeBody(open+1, inner)
}

func (d *javaParser) skipAnnotationOrBrackets(i int) int {
	if d.isAnnotationAt(i) {
		return d.skipAnnotation(i)
	}
	return skipBrackets(d.all, i)
}

// parseEnumConstants parses the constants of an enum. A constant with a body of
// its own counts as a type within the enum.
func (d *javaParser) parseEnumConstants(i int, enum string) int {
	for i < len(d.all) && !d.tokenAt(i).is("}") && !d.tokenAt(i).is(";") {
		switch {
		case d.isAnnotationAt(i), d.tokenAt(i).is("("):
			i = d.skipAnnotationOrBrackets(i)
		case d.tokenAt(i).is("{"):
			i = d.parseTypeBody(i+1, enum+"."+d.enumConstantName(i))
		default:
			i++
		}
	}
	return i
}

// enumConstantName returns the name of the constant whose body begins at open.
func (d *javaParser) enumConstantName(open int) string {
	depth := 0
	for i := open - 1; i >= 0; i-- {
		switch t := d.tokenAt(i); {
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
func (d *javaParser) parseMethod(from, open int, class string) int {
	shut := skipBrackets(d.all, open)
	end := shut
	for end < len(d.all) && !d.tokenAt(end).is("{") && !d.tokenAt(end).is(";") && !d.tokenAt(end).is("default") {
		end++
	}
	if d.tokenAt(end).is("{") {
		end = skipBrackets(d.all, end)
	} else {
		end = d.skipPastSemicolon(end)
	}
	types := d.parameterTypes(open+1, shut-1)
	return d.addMember(member{class: class, name: d.tokenAt(open - 1).text, types: types}, from, open-1, end)
}

// parameterTypes returns the types of the parameters between two indexes. The
// result is never nil.
func (d *javaParser) parameterTypes(i, end int) []string {
	types := []string{}
	var words []string
	for i < end {
		switch t := d.tokenAt(i); {
		case d.isAnnotationAt(i):
			i = d.skipAnnotation(i)
			continue
		case t.is("<"):
			i = d.skipTypeParameters(i)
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
func (d *javaParser) skipTypeParameters(i int) int {
	for depth := 0; i < len(d.all); i++ {
		switch t := d.tokenAt(i); {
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
func (d *javaParser) parseFields(from int, class string) int {
	end := d.skipPastSemicolon(from)
	value := false // the tokens belong to a field's initializer
	for i := from; i < end; i++ {
		switch t := d.tokenAt(i); {
		case t.is("("), t.is("{"), t.is("["):
			i = skipBrackets(d.all, i) - 1
		case t.is("<") && !value:
			i = d.skipTypeParameters(i) - 1
		case !value && d.tokenAt(i+1).is("="), !value && d.tokenAt(i+1).is(","), !value && i+1 == end-1 && t.isIdentifier():
			value = d.tokenAt(i + 1).is("=")
			d.addMember(member{class: class, name: t.text, field: true}, from, i, end)
		case t.is(",") && d.isFieldName(i+1):
			value = false
		}
	}
	return end
}

// isFieldName reports whether token i looks like a name in a list of fields, such as b in "int a = 1, b;".
func (d *javaParser) isFieldName(i int) bool {
	if !d.tokenAt(i).isIdentifier() {
		return false
	}
	next := d.tokenAt(i + 1)
	return next.is("=") || next.is(",") || next.is(";")
}

// skipPastSemicolon returns the index after the next semicolon outside of
// brackets.
func (d *javaParser) skipPastSemicolon(i int) int {
	for i < len(d.all) && !d.tokenAt(i).is(";") {
		if d.tokenAt(i).is("(") || d.tokenAt(i).is("{") || d.tokenAt(i).is("[") {
			i = skipBrackets(d.all, i)
			continue
		}
		i++
	}
	return min(i+1, len(d.all))
}

func (d *javaParser) addMember(m member, from, name, end int) int {
	m.tokens = d.all[from:end]
	m.at = name - from
	d.members = append(d.members, m)
	return end
}

func simpleClassName(class string) string { return class[strings.LastIndexByte(class, '.')+1:] }
