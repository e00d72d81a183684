package engine

// Phase says what happens to a message that spends time in a network.
type Phase int8

// The phases of a message.
const (
	Sent      Phase = iota // it enters the network
	Received               // its receiver takes or reads it
	Discarded              // it leaves the network, and nobody is known to have received it
)

// Transit is a message that enters or leaves a network. From or To is empty if it is not known.
type Transit struct {
	Message
	Phase Phase
	Label string // a short name for the message, such as its type
	ID    string // the same in all phases, and for equal copies of the message
}

// Transit records that a message enters or leaves a network.
func (r *Recorder) Transit(t Transit) {
	if r != nil {
		r.effects.Transits = append(r.effects.Transits, t)
	}
}

// Actor records which component takes the step, where one event stands for steps of several.
func (r *Recorder) Actor(component string) {
	if r != nil {
		r.effects.Actor = component
	}
}

// Flight is the way of a message through a run.
type Flight struct {
	Transit        // its last one
	Start, End int // the steps in which it was sent and in which it arrived or vanished; 0: none of the run
}

// Flights pairs each message of the run with the step that receives or discards it. Equal copies
// arrive in the order in which they were sent. A message that is read without being taken has a
// flight for each reader.
func (t Trace) Flights() []Flight {
	var all []Flight
	waiting, lastSent := map[string][]int{}, map[string]int{}
	for n := range t.Steps {
		for _, transit := range t.Steps[n].Effects.Transits {
			queue := waiting[transit.ID]
			switch {
			case transit.Phase == Sent:
				waiting[transit.ID], lastSent[transit.ID] = append(queue, len(all)), n
				all = append(all, Flight{Transit: transit, Start: n})
			case len(queue) > 0:
				f := &all[queue[0]]
				if transit.From == "" {
					transit.From = f.From
				}
				f.Transit, f.End, waiting[transit.ID] = transit, n, queue[1:]
			default:
				all = append(all, Flight{Transit: transit, Start: lastSent[transit.ID], End: n})
			}
		}
	}
	return all
}
