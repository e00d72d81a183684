package anchor

import (
	"regexp"
	"strings"
)

// logStatement is a call that logs: its level and its words, with {} wherever a
// value stands.
type logStatement struct{ level, words string }

var (
	loggers = regexp.MustCompile(`(?i)^([a-z0-9_$]*_)?log(ger)?$`)
	levels  = map[string]string{
		"trace": "TRACE", "debug": "DEBUG", "info": "INFO", "warn": "WARN", "error": "ERROR", "fatal": "FATAL",
	}
	verbs = regexp.MustCompile(`%[-#+ 0,(]*[0-9]*(\.[0-9]+)?[a-zA-Z]`)
)

// terminating is the prefix that Ratis' ExitUtils gives the last message of a
// process.
const terminating = "Terminating with exit status {}: "

// logStatements lists what the calls in a declaration log, in its order:
//
//	LOG.info("words {}", …)              a logger's call, also with joined words
//	LOG.warn(String.format("… %s", …))   with a format
//	LOG.error(msg)                       with words that the declaration gives to msg before
//	LOG.info(text.toString())            with all that is appended to text before
//	getLogger().info("words {}", …)      a logger that a subclass gives
//	ExitUtils.terminate(1, "words", …)   Ratis writes an ERROR: Terminating with exit status 1: words
func (m member) logStatements() []logStatement {
	var all []logStatement
	for i := range m.tokens {
		level, words := parseLogCall(m.tokens, i)
		if level == "" {
			continue
		}
		before := ""
		if m.tokens[i].is("ExitUtils") {
			before = terminating
		}
		for _, w := range m.possibleTexts(words, i) {
			all = append(all, logStatement{level, before + w})
		}
	}
	return all
}

// parseLogCall returns the level and the message of the log call that begins at
// token i. The level is "" if there is none.
func parseLogCall(all []token, i int) (level string, words []token) {
	if !all[i].isIdentifier() {
		return "", nil
	}
	dot := i + 1
	if all[i].is("getLogger") && dot+1 < len(all) && all[dot].is("(") && all[dot+1].is(")") {
		dot += 2
	}
	if dot+2 >= len(all) || !all[dot].is(".") || !all[dot+2].is("(") {
		return "", nil
	}
	args := splitArguments(all, dot+2)
	switch {
	case all[i].is("ExitUtils") && all[dot+1].is("terminate") && len(args) > 1:
		return "ERROR", args[1]
	case dot > i+1 || loggers.MatchString(all[i].text):
		return levels[all[dot+1].text], args[0]
	}
	return "", nil
}

// splitArguments returns the arguments of the call whose bracket is at open.
func splitArguments(all []token, open int) [][]token {
	end := max(skipBrackets(all, open)-1, open+1)
	var args [][]token
	from := open + 1
	for i := from; i < end; i++ {
		switch {
		case all[i].is("("), all[i].is("{"), all[i].is("["):
			i = skipBrackets(all, i) - 1
		case all[i].is(","):
			args = append(args, all[from:i])
			from = i + 1
		}
	}
	return append(args, all[from:end])
}

// possibleTexts returns the texts that an expression can have, with {} for each
// part that is not constant. A variable stands for each value that is assigned
// to it before the given index.
func (m member) possibleTexts(expression []token, before int) []string {
	if len(expression) == 1 && expression[0].isIdentifier() {
		var all []string
		for i := 0; i+2 < before; i++ {
			if m.tokens[i].is(expression[0].text) && m.tokens[i+1].is("=") && !m.tokens[i+2].is("=") {
				all = append(all, concatenationText(tokensBefore(m.tokens[i+2:], ";")))
			}
		}
		if all != nil {
			return all
		}
	}
	startsWithName := len(expression) > 4 && expression[0].isIdentifier() // as in sb.toString()
	if startsWithName && (expression[2].is("toString") || expression[2].is("substring")) {
		if text := m.stringBuilderText(expression[0].text, before); text != "" {
			return []string{text}
		}
	}
	return []string{concatenationText(expression)}
}

// stringBuilderText returns the initial text of a StringBuilder and all that is
// appended to it before the given index.
func (m member) stringBuilderText(builder string, before int) string {
	var b strings.Builder
	for i := 0; i < before; i++ {
		if !m.tokens[i].is(builder) {
			continue
		}
		i++
		if i+3 < before && m.tokens[i].is("=") && m.tokens[i+1].is("new") && m.tokens[i+2].is("StringBuilder") {
			if first := splitArguments(m.tokens, i+3)[0]; len(first) > 0 && first[0].kind == quoted {
				b.WriteString(concatenationText(first))
			}
			i = skipBrackets(m.tokens, i+3)
		}
		for i+2 < before && m.tokens[i].is(".") && m.tokens[i+1].is("append") {
			for _, arg := range splitArguments(m.tokens, i+2) {
				b.WriteString(concatenationText(arg))
			}
			i = skipBrackets(m.tokens, i+2)
		}
		i--
	}
	return b.String()
}

// tokensBefore returns the tokens before the first such sign outside of
// brackets.
func tokensBefore(all []token, sign string) []token {
	for i := 0; i < len(all); i++ {
		switch {
		case all[i].is(sign):
			return all[:i]
		case all[i].is("("), all[i].is("{"), all[i].is("["):
			i = skipBrackets(all, i) - 1
		}
	}
	return all
}

// concatenationText returns the text of literals and values that are joined by
// +.
func concatenationText(expression []token) string {
	var b strings.Builder
	for len(expression) > 0 {
		part := tokensBefore(expression, "+")
		b.WriteString(operandText(part))
		expression = expression[min(len(part)+1, len(expression)):]
	}
	return b.String()
}

// operandText returns the text of one operand, or {} if it is not constant.
func operandText(part []token) string {
	switch {
	case len(part) == 1 && (part[0].kind == quoted || part[0].kind == letter):
		return unquoteLiteral(part[0].text)
	case len(part) > 4 && part[0].is("String") && part[2].is("format"):
		return verbs.ReplaceAllString(concatenationText(splitArguments(part, 3)[0]), "{}")
	}
	return "{}"
}

var escapes = strings.NewReplacer(`\"`, `"`, `\'`, `'`, `\\`, `\`, `\n`, "\n", `\t`, "\t")

// unquoteLiteral returns the text of a literal. It decodes the escapes that
// occur in log lines, and keeps the indentation of a text block.
func unquoteLiteral(literal string) string {
	n := 1
	if strings.HasPrefix(literal, `"""`) {
		n = 3
	}
	return escapes.Replace(literal[n:max(n, len(literal)-n)])
}
