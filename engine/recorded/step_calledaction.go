package recorded

import "slices"

// calledAction is an action whose name and arguments may come from a variable. If the arguments are the fields of a
// record, their order means nothing, because a file may sort the fields.
type calledAction struct {
	Action
	fields []string // the names of Args, or nil
}

// renamedBy returns the action with the name and the arguments that a source has for the step that leads on from a
// state. It returns the action as it is if source is nil, or has no name for that step.
func (a calledAction) renamedBy(source *nameSource, from int) calledAction {
	if source == nil {
		return a
	}
	if better, ok := source.actionAfter(from); ok {
		a.Name = better.Name
		a.Args = better.Args
		a.fields = better.fields
	}
	return a
}

// describe returns the action with the names of its arguments: "Move(receiver: b, sender: a)".
func (a calledAction) describe() string {
	a.Args = slices.Clone(a.Args)
	for i, field := range a.fields {
		a.Args[i] = field + ": " + a.Args[i]
	}
	return a.describeWithPicks()
}

// withActorFirst returns the action with the acting process as its first argument. That is the argument named like
// a sender, or like a receiver if the action receives a message.
func (a calledAction) withActorFirst() Action {
	names := senderFields
	if a.fields != nil && isReceiving(a.Name) {
		names = receiverFields
	}
	if at := slices.IndexFunc(a.fields, func(field string) bool { return containsFold(names, field) }); at > 0 {
		a.Args = slices.Concat(a.Args[at:at+1], a.Args[:at], a.Args[at+1:])
	}
	return a.Action
}
