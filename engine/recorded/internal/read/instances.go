package read

import (
	"regexp"
	"slices"
	"strings"

	"interleave/engine/recorded/internal/trace"
)

var (
	instanceBody = regexp.MustCompile(`\A([^=≜]*)(?:==|≜)\s*INSTANCE\s+([\pL\pN_]+)`)
	substitution = regexp.MustCompile(`(?:\bWITH|,)\s*([\pL\pN_]+)\s*<-`)
	// qualifierEnd matches the text between an instance's name and its operator's name, such as the "!" of
	// "T!Range".
	qualifierEnd = regexp.MustCompile(`\A(\s*(?:\((?:[^()]|\([^()]*\))*\))?\s*!\s*)[\pL\pN_]`)
	// propertySeparator stands between the names in TLC's "Temporal properties A, B, and C were violated".
	propertySeparator = regexp.MustCompile(`,? and |, `)
)

// A scope says what names mean in the checked module, or in an instance of a module.
type scope struct {
	module        string
	operators     map[string]operator
	outer         *scope              // the one that defines the instance, or nil
	substitutions map[string][]string // for each name that WITH replaces, the names of outer that replace it
	instances     map[string]*scope
	followed      map[string]bool
}

// A nameWalk follows the names in a property to the variables that it reads.
type nameWalk struct {
	sources   Specs
	state     []trace.Var
	operators map[string]map[string]operator // by the module that sees them
	queue     []scopedOperator
	configs   []config // the first one is followed

	properties []operator // the definitions of the violated properties
	used       []operator // the other definitions that those use
	variables  []string   // that they read
	isUnclear  bool       // the configurations disagree about one of the definitions
}

type scopedOperator struct {
	operator
	scope *scope
}

// followProperties follows the properties that a trace violates. It finds nothing if no module defines any of them.
func (s Specs) followProperties(t *ParsedTrace) *nameWalk {
	names := propertySeparator.Split(t.Finding.Property, maxOperators)
	w := &nameWalk{sources: s, state: t.States[0].Vars, operators: map[string]map[string]operator{}, configs: s.configsChecking(names[0])}
	module := w.newScope(t.Module, nil)
	for _, name := range names {
		w.follow(module, name)
	}
	defined := len(w.used)
	for i := 0; i < min(len(w.queue), maxOperators); i++ {
		for _, name := range w.queue[i].freeNames() {
			w.follow(w.queue[i].scope, name)
		}
	}
	w.properties, w.used = w.used[:defined], w.used[defined:]
	return w
}

func (w *nameWalk) newScope(module string, outer *scope) *scope {
	if w.operators[module] == nil {
		w.operators[module] = w.sources.findOperators(module)
	}
	return &scope{
		module:        module,
		operators:     w.operators[module],
		outer:         outer,
		substitutions: map[string][]string{},
		instances:     map[string]*scope{},
		followed:      map[string]bool{},
	}
}

// follow notes what a name, such as "log" or "T!Range", stands for in a scope.
func (w *nameWalk) follow(in *scope, name string) {
	if in == nil || in.followed[name] {
		return
	}
	in.followed[name] = true
	instance, member, isQualified := strings.Cut(name, "!")
	replacements, isReplaced := in.substitutions[name]
	o, isOperator := in.operators[name]
	isVariable := slices.ContainsFunc(w.state, func(v trace.Var) bool { return v.Name == name })
	switch {
	case isQualified:
		w.follow(w.enterInstance(in, instance), member)
	case isReplaced:
		for _, replacement := range replacements {
			w.follow(in.outer, replacement)
		}
	case isOperator && !isVariable:
		o = w.applyConfig(in, o)
		w.noteUse(o)
		w.queue = append(w.queue, scopedOperator{o, in})
	case in.outer != nil: // a name that WITH does not mention keeps its outer meaning
		w.follow(in.outer, name)
	case isVariable:
		w.variables = append(w.variables, name)
	}
}

// applyConfig returns the definition that TLC has used in place of o, which may be o itself. A replacement reaches
// into an instance only if it names a module.
func (w *nameWalk) applyConfig(in *scope, o operator) operator {
	if len(w.configs) == 0 {
		return o
	}
	r, isReplaced := w.configs[0].replacements[o.name]
	if slices.ContainsFunc(w.configs, func(c config) bool { return c.replacements[o.name] != r }) {
		w.isUnclear = true
	}
	if isReplaced && (in.outer == nil || r.module == in.module) {
		return r.asOperator(o.name)
	}
	return o
}

func (w *nameWalk) noteUse(o operator) {
	if len(w.used) < maxOperators && !slices.Contains(w.used, o) {
		w.used = append(w.used, o)
	}
}

// enterInstance returns the scope of a named instance, or nil if the opened modules lack it.
func (w *nameWalk) enterInstance(outer *scope, name string) *scope {
	if inner, ok := outer.instances[name]; ok {
		return inner
	}
	o := outer.operators[name]
	m := instanceBody.FindStringSubmatch(o.code)
	if m == nil { // "Inv!2" is a part of an operator
		w.follow(outer, name)
		return nil
	}
	w.noteUse(o)
	head := m[1]
	module := m[2]
	if w.sources.modules[module] == nil {
		return nil
	}
	inner := w.newScope(module, outer)
	expressions := substitution.Split(o.code, -1)[1:]
	for i, replaced := range substitution.FindAllStringSubmatch(o.code, -1) {
		inner.substitutions[replaced[1]] = operator{code: head + "== " + expressions[i]}.freeNames()
	}
	outer.instances[name] = inner
	return inner
}
