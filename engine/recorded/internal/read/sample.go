package read

import "interleave/engine/recorded/internal/trace"

// maxSampledStates is the number of states of a graph from which its processes are guessed.
const maxSampledStates = 200

// SampleGraphs returns some states of each graph as one run, whose states do not follow each other.
func (in *Input) SampleGraphs() (*ParsedTrace, error) {
	t := newRun("TLC")
	for _, v := range in.Graphs {
		var args []string
		for _, label := range v.Graph.Labels[:min(len(v.Graph.Labels), 1000)] {
			args = append(args, trace.ParseActionCall(label).Args...)
		}
		step := max(1, v.Graph.Bound()/maxSampledStates)
		for n := 0; n < v.Graph.Bound(); n += step {
			if !v.Graph.Has(n) {
				continue
			}
			s := trace.State{Number: n, Action: trace.Action{Args: args}}
			for i, name := range v.Graph.Vars {
				s.Vars = append(s.Vars, trace.Var{Name: name, Value: trace.ParseOrOpaque(v.Graph.Value(n, i))})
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
	t.IsSample = true
	return t, nil
}
