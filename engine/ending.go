package engine

// Ending declares how the runs of one setup are judged and described. Package analysis reads it.
// Every field is optional, and every function may return "" to get the plain words.
//
// A clause has no full stop, and begins in lower case unless it begins with a name like SCM.
type Ending struct {
	// Rules describes the rules, the gravest first: of several that break, the first one is named.
	// A rule that is not listed is about harm.
	Rules []RuleEnding

	// IsRestored reports whether the data is right again after the harm at Moment.Harm. If it is
	// nil, that is so when all rules about harm hold again.
	IsRestored func(Moment) bool
	// UsedUp says in a clause which budget of the model keeps a state from making progress, such as
	// the number of commands. A progress rule that is missed there blames no version.
	UsedUp func(State) string
	// RightlyDiffers says in a sentence why replicas that differ are no reason for a warning.
	RightlyDiffers func(Moment) string
	// IsRestingPlace picks where to stop showing a harmless loop, such as a client that reads for ever.
	IsRestingPlace func(State) bool

	// Well says in a clause of about 60 characters what has happened instead of harm. Moment.Step is
	// the end, and Moment.Rule the rule that the other version breaks.
	Well func(Moment) string
	// Healed says in a sentence what went wrong, and that it is right again.
	Healed func(Moment) string
	// Acts says in a clause what a version does at a step, if that matters and the shipped version
	// does something else. shipped has the same events. The first such step is a landmark.
	Acts func(at Moment, shipped Trace) string
	// Instead is the headline of a step whose event cannot happen: what this version does instead.
	Instead func(Moment) string
	// Limit returns the preset of the known limit that a harm is a case of, or "". If it is nil, that
	// is the limit about the same rule whose settings are most alike.
	Limit func(Moment) string
}

// RuleEnding describes one rule for endings and for "Why?".
type RuleEnding struct {
	Name string
	// IsCause marks a rule that describes a cause. While only such rules are broken, nobody is harmed.
	IsCause bool
	// Label names the harm in two or three words, for the timeline: "command lost".
	Label string
	// Risk says in a short clause what can happen, and is true of every way to break the rule: "a read
	// can be stale". An outlook begins with it.
	Risk string

	// Cause says in a sentence or two how the rule comes to break, and Patch what the patch does
	// about that.
	Cause, Patch func(Moment) string
	// Broken says in a clause of about 60 characters what is wrong at Moment.Step, where the rule is broken.
	Broken func(Moment) string
	// Threat says in a clause what will happen at Moment.Harm: "d1 will lose this command".
	// Moment.Step is an earlier step, at which that is decided.
	Threat func(Moment) string
	// Held says what held at the deciding step Moment.Step: "while the old task still waited".
	Held func(Moment) string
	// Effect says in a sentence what the harm at Moment.Step means for users.
	Effect func(Moment) string
}

// Moment is a step of a run, as passed to the functions of an [Ending].
type Moment struct {
	Trace Trace // the whole run, with what follows if the system is left alone
	Step  int
	Rule  string // the rule at hand, or ""
	Harm  int    // the step that breaks it, or -1
	Acts  int    // the first step at which this version does something else than shipped, or -1
}

// StateAt returns a copy of the state at a step. S is the type of the model's states.
func StateAt[S any](t Trace, step int) *S {
	s := t.Steps[step].State.(S)
	return &s
}

// Rejected returns why the report rejects a version that the setup runs, or "".
func (s Setup) Rejected() string {
	for i, sw := range s.scenario.Switches {
		if why := sw.Choices[s.picks[i]].Rejected; why != "" {
			return why
		}
	}
	return ""
}
