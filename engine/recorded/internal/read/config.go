package read

import (
	"context"
	"path"
	"regexp"
	"slices"
	"strings"

	"interleave/engine/recorded/internal/trace"
)

// TLC's .cfg file can replace a definition, as in "Agreement <- Strict". TLC then checks Strict, and still reports
// Agreement. So the .cfg files are read if one replaces a definition of the modules beside it. Otherwise they are side files.

// A config holds what a .cfg file says about definitions.
type config struct {
	file         string
	names        map[string]bool        // all that it mentions, including those of the properties that it checks
	replacements map[string]replacement // by the name that is replaced
}

// A replacement gives a name another definition, or a value.
type replacement struct {
	operator string // the name of the other definition, or ""
	value    string
	module   string // whose instances it applies to, or ""
}

var (
	configKeyword = regexp.MustCompile(`(?m)^\s*(?:CONSTANTS?|SPECIFICATION|INIT|INVARIANTS?|PROPERTY|PROPERTIES)\b`)
	configName    = regexp.MustCompile(`[\pL\pN_]+`)
	// configAssignment matches "A <- B", "A <- [Module] B" and "A = 1". Of a set, it matches only the opening brace.
	configAssignment = regexp.MustCompile(`([\pL\pN_]+)\s*(<-|=)\s*(?:\[\s*([\pL\pN_]+)\s*\]\s*)?(\{|"[^"]*"|[-!\pL\pN_]+)`)
)

// IsConfigName reports whether a file is named like a configuration of TLC.
func IsConfigName(name string) bool { return strings.EqualFold(path.Ext(name), ".cfg") }

func parseConfig(file, text string) config {
	const maxValue = 400
	code := blankComments(text, `\*`, "(*", "*)")
	c := config{file: file, names: map[string]bool{}, replacements: map[string]replacement{}}
	for _, name := range configName.FindAllString(code, -1) {
		c.names[name] = true
	}
	for _, m := range configAssignment.FindAllStringSubmatchIndex(code, -1) {
		name := text[m[2]:m[3]]
		sign := text[m[4]:m[5]]
		right := text[m[8]:m[9]]
		var r replacement
		if m[6] >= 0 {
			r.module = text[m[6]:m[7]]
		}
		if right == "{" {
			right = text[m[8]:min(len(text), m[8]+maxValue)]
			if length := bracketedLength(right); length > 0 {
				right = right[:length]
			}
		}
		if sign == "<-" {
			r.operator = right
		} else {
			r.value = trace.Abbreviate(right, maxValue/2)
		}
		if right != name { // "None = None" only makes a model value
			c.replacements[name] = r
		}
	}
	return c
}

// asOperator returns the definition that a name has after the replacement.
func (r replacement) asOperator(name string) operator {
	const origin = ` \* in the .cfg file`
	if r.operator == "" {
		return operator{name: name, text: name + " = " + r.value + origin}
	}
	return operator{name: name, text: name + " <- " + r.operator + origin, code: name + " == " + r.operator}
}

// readConfigs returns the configurations among the files by their positions, or nil if none replaces a definition.
func readConfigs(ctx context.Context, files []File) map[int]config {
	configs := map[int]config{}
	for i, f := range files {
		if !IsConfigName(f.Name) || ctx.Err() != nil {
			continue
		}
		if d := cleanHead(f.Content, MaxSpec); configKeyword.MatchString(d.text) && detectFormat(d.text) == nil && !isSpec(d.decoded) {
			configs[i] = parseConfig(f.Name, d.text)
		}
	}
	var modules Specs
	for _, f := range files {
		if len(configs) == 0 || ctx.Err() != nil {
			return nil
		}
		if d := cleanHead(f.Content, MaxSpec); isSpec(d.decoded) {
			modules.addModule(f.Name, d.decoded)
		}
	}
	for _, c := range configs {
		for name := range c.replacements {
			if modules.definitions[name].First > 0 {
				return configs
			}
		}
	}
	return nil
}

// preferConfigNamedLike drops the other configurations if one is named like the file of the trace.
func (s *Specs) preferConfigNamedLike(file string) {
	stem := func(name string) string {
		stem, _, _ := strings.Cut(name, ".")
		return stem
	}
	s.configs = keepIfAny(s.configs, func(c config) bool { return stem(c.file) == stem(file) })
}

// configsChecking returns the configurations with which TLC may have checked a property.
func (s Specs) configsChecking(property string) []config {
	return keepIfAny(s.configs, func(c config) bool { return c.names[property] })
}

// keepIfAny returns the configurations that fit, or all if none does.
func keepIfAny(all []config, fits func(config) bool) []config {
	if !slices.ContainsFunc(all, fits) {
		return all
	}
	return slices.DeleteFunc(slices.Clone(all), func(c config) bool { return !fits(c) })
}

// DescribeUnclearConfig returns a notice if the .cfg files give the violated property different definitions, or nil.
// t may be nil.
func (s Specs) DescribeUnclearConfig(t *ParsedTrace) []string {
	if len(s.configs) < 2 || t == nil || t.Finding.Property == "" || !s.followProperties(t).isUnclear {
		return nil
	}
	return []string{"The .cfg files give " + t.Finding.Property + " different definitions, so none is shown. Open the trace with only the .cfg file of its run."}
}

// withoutConfigs returns the files that are not named like a configuration.
func withoutConfigs(files []File) []File {
	return slices.DeleteFunc(slices.Clone(files), func(f File) bool { return IsConfigName(f.Name) })
}
