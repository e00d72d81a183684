package static

import "strings"

// stringMark stands for a string while the rest of its sheet is stripped. A sheet cannot contain it.
const stringMark = "\x00"

// stripSheet returns a style sheet without its comments, its indentation and the spaces and line breaks that mean
// nothing. Its strings stay as they are.
func stripSheet(sheet string) string {
	code, literals := splitSheet(sheet)
	var out strings.Builder
	for i, part := range strings.Split(stripLayout(code), stringMark) {
		if i > 0 {
			out.WriteString(literals[i-1])
		}
		out.WriteString(part)
	}
	return out.String()
}

// splitSheet returns a sheet's strings, and the rest of the sheet without its comments. There, a [stringMark] takes
// the place of each string.
func splitSheet(sheet string) (code string, literals []string) {
	var out strings.Builder
	for {
		next := strings.IndexAny(sheet, `/"'`)
		if next < 0 {
			return out.String() + sheet, literals
		}
		out.WriteString(sheet[:next])
		sheet = sheet[next:]
		switch {
		case strings.HasPrefix(sheet, "/*"):
			_, sheet, _ = strings.Cut(sheet[len("/*"):], "*/")
		case sheet[0] == '/':
			out.WriteByte('/')
			sheet = sheet[1:]
		default:
			literal := leadingString(sheet)
			literals = append(literals, literal)
			out.WriteString(stringMark)
			sheet = sheet[len(literal):]
		}
	}
}

// leadingString returns the string with which a text begins, including its quotes.
func leadingString(text string) string {
	quote := text[0]
	for i := 1; i < len(text); i++ {
		switch text[i] {
		case '\\':
			i++
		case quote:
			return text[:i+1]
		}
	}
	return text
}

var selectorSpaces = strings.NewReplacer(", ", ",", " > ", ">", " {", "{")

// stripLayout removes the spaces and line breaks that only lay a sheet out. The sheet has no comments and no strings.
func stripLayout(code string) string {
	var out strings.Builder
	for line := range strings.Lines(code) {
		line = strings.TrimSpace(line)
		if line == "" {
			continue
		}
		switch line[len(line)-1] {
		case ';':
			out.WriteString(strings.ReplaceAll(withoutSpaceAfterProperty(line), ", ", ","))
		case '{':
			out.WriteString(selectorSpaces.Replace(line))
		case '}', ',':
			out.WriteString(line)
		default: // a selector or a value goes on in the next line
			out.WriteString(line + " ")
		}
	}
	return strings.ReplaceAll(out.String(), ";}", "}")
}

// withoutSpaceAfterProperty turns "color: red;" into "color:red;". An empty value keeps its space.
func withoutSpaceAfterProperty(line string) string {
	property, value, ok := strings.Cut(line, ": ")
	if !ok || value == ";" || strings.Contains(property, " ") {
		return line
	}
	return property + ":" + value
}
