package static

import (
	"slices"
	"strings"
)

// punctuation lists the characters of a script that need no space beside them. It lacks + and -, which need one
// between them: "a - -b" differs from "a--b".
const punctuation = "=,;:?<>|&(){}[]*"

// squeezeScript removes the spaces and line breaks that only lay a stripped script out. That saves 4% of its
// compressed size. TestScripts in e2e checks that each script keeps its syntax tree.
func squeezeScript(script string) string {
	var out strings.Builder
	lines := slices.Collect(strings.Lines(script))
	for i, line := range lines {
		code, rest := squeezeCode(line)
		squeezed := code + rest
		mayEndInComment := strings.Contains(rest, "//")
		goesOn := i+1 < len(lines) && strings.IndexByte(".?:)}]", lines[i+1][0]) >= 0
		if (goesOn || needsNoBreak(squeezed)) && !mayEndInComment {
			squeezed = strings.TrimSuffix(squeezed, "\n")
		}
		out.WriteString(squeezed)
	}
	return out.String()
}

// squeezeCode removes the spaces beside punctuation, except in strings. It stops at a slash, a backquote or a single
// quote, where a comment or another literal may begin, and returns the rest of the line as it is.
func squeezeCode(line string) (code, rest string) {
	var out []byte
	isInString := false
	for i := 0; i < len(line); i++ {
		c := line[i]
		switch {
		case isInString && c == '\\' && i+1 < len(line):
			out = append(out, c)
			i++
		case c == '"':
			isInString = !isInString
		case isInString:
		case c == '/' || c == '`' || c == '\'':
			return string(out), line[i:]
		case c == ' ' && (isPunctuation(line, i-1) || isPunctuation(line, i+1)):
			continue
		case c == ' ' && isSign(line, i-1) != isSign(line, i+1):
			continue
		}
		out = append(out, line[i])
	}
	return string(out), ""
}

func isPunctuation(line string, i int) bool {
	return 0 <= i && i < len(line) && strings.IndexByte(punctuation, line[i]) >= 0
}

func isSign(line string, i int) bool {
	return 0 <= i && i < len(line) && (line[i] == '+' || line[i] == '-')
}

// needsNoBreak reports whether a line ends in a character after which a line break ends no statement. That holds for a
// closing brace too, since the scripts have all their semicolons.
func needsNoBreak(line string) bool {
	code, hasBreak := strings.CutSuffix(line, "\n")
	return hasBreak && code != "" && strings.IndexByte(",;({[}=>&|?:", code[len(code)-1]) >= 0
}
