package checkplan

import (
	"fmt"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/patchspec"
	"interleave/engine/quote"
)

func (p *Plan) declareEach(statements []patchspec.Statement, declare func(patchspec.Statement) error) {
	for _, s := range statements {
		if err := declare(s); err != nil {
			p.Mistakes = append(p.Mistakes, fmt.Sprintf("answer.txt, “%s: %s”: %v", s.Topic, s.Says, err))
		}
	}
}

// declareCase applies a statement if it is about settings.
func (p *Plan) declareCase(s patchspec.Statement) error {
	var set []engine.Assignment
	for word := range strings.FieldsSeq(s.Value("settings")) {
		key, choice, _ := strings.Cut(word, "=")
		set = append(set, engine.Assignment{Key: key, Choice: choice})
	}
	base, err := p.bases[0].With(set...)
	if set != nil && err == nil {
		p.addCase(base, set, s.Says, s.Value("assumes"))
	}
	return err
}

// declareWords applies a statement that is not about settings. It can set versions aside, omit them, add a note to
// the grid, or give the table's remark.
func (p *Plan) declareWords(s patchspec.Statement) error {
	if s.Value("settings") != "" || s.Value("rule") != "" || s.Value("tag") != "" {
		return nil // declareCase, addFailures and the step page apply these
	}
	switch {
	case s.Value("aside") != "":
		return p.eachVersion(s.Value("aside"), func(i int) {
			p.Aside = append(p.Aside, p.Versions[i])
			p.Versions = slices.Delete(p.Versions, i, i+1)
		})
	case s.Value("omit") != "":
		return p.eachVersion(s.Value("omit"), func(i int) { p.Versions = slices.Delete(p.Versions, i, i+1) })
	case s.Value("version") != "" || s.Value("preset") != "":
		return p.declareNote(s)
	case len(s.Lines) > 0:
		return fmt.Errorf("%q is none of settings, version, preset, rule, aside, omit and tag with its value; a remark has no indented line", s.Lines[0])
	default:
		p.Remark = s.Says
	}
	return nil
}

func (p *Plan) declareNote(s patchspec.Statement) error {
	scenario := p.bases[0].Scenario()
	note := Note{Says: s.Says, Presets: s.Values("preset")}
	for _, preset := range note.Presets {
		if _, _, err := scenario.Preset(preset); err != nil {
			return err
		}
	}
	for key := range strings.FieldsSeq(s.Value("version")) {
		offersKey := func(sw engine.Switch) bool {
			return slices.ContainsFunc(sw.Choices, func(o engine.Option) bool { return o.Key == key })
		}
		if !slices.ContainsFunc(scenario.Switches, offersKey) {
			return fmt.Errorf("no version is called %s", quote.Input(key))
		}
		note.Versions = append(note.Versions, key)
	}
	p.Grid.Notes = append(p.Grid.Notes, note)
	return nil
}

// eachVersion calls visit with the index in p.Versions of each version that has one of the keys.
func (p *Plan) eachVersion(keys string, visit func(int)) error {
	for key := range strings.FieldsSeq(keys) {
		i := slices.IndexFunc(p.Versions, func(r Row) bool { return r.key == key })
		if i < 0 {
			return fmt.Errorf("no other version is called %s", quote.Input(key))
		}
		visit(i)
	}
	return nil
}
