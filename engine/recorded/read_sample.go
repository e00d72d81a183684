package recorded

// maxSampledStates is the number of states of a graph from which its processes are guessed.
const maxSampledStates = 200

// sampleStates returns some states of each graph as one run, whose states do not follow each other.
func (in *Input) sampleStates() (*Trace, error) {
	t := newRun("TLC")
	for _, v := range in.graphs {
		var args []string
		for _, label := range v.Graph.Labels[:min(len(v.Graph.Labels), 1000)] {
			args = append(args, parseActionCall(label).Args...)
		}
		step := max(1, v.Graph.Bound()/maxSampledStates)
		for n := 0; n < v.Graph.Bound(); n += step {
			if !v.Graph.Has(n) {
				continue
			}
			s := State{Number: n, Action: Action{Args: args}}
			for i, name := range v.Graph.Vars {
				s.Vars = append(s.Vars, Var{name, parseOrOpaque(v.Graph.Value(n, i))})
			}
			t.States = append(t.States, s)
			args = nil
		}
	}
	t, err := t.fillMissingVariables(readOptions{}) // a sample is within all limits
	if err == nil {
		err = t.setEndFields(in.fields)
	}
	if err != nil {
		return nil, err
	}
	t.sampled = true
	return t, nil
}
