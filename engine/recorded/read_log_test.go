package recorded_test

import (
	"errors"
	"strings"
	"testing"

	"interleave/engine/recorded"
)

// events is a log as etcd's raft writes it for its trace checks, with other lines in it.
const events = `starting
{"tag":"trace","event":{"name":"Init","nid":"1","role":"Follower","state":{"term":0}}}
{"tag":"trace","event":{"name":"Init","nid":"2","role":"Follower","state":{"term":0}}}
{"level":"info","msg":"no event"}
{"tag":"trace","event":{"name":"Send","nid":"1","role":"Candidate","state":{"term":1},"msg":{"from":"1","to":"2"}}}
{"tag":"trace","event":{"name":"Rece`

func TestLog(t *testing.T) {
	log := recorded.File{Name: "run.ndjson", Content: []byte(events)}
	for _, files := range [][]recorded.File{{log}, {recorded.Fields{Process: "event.nid", Event: "event.name"}.File(), log}} {
		s, err := recorded.Open(files)
		if err != nil {
			t.Fatal(err)
		}
		got := strings.Join(changes(s), "; ")
		if want := "Init(1) 1/tag 1/role 1/state; Init(2) 2/tag 2/role 2/state; Send(1) 1/role 1/state 1/msg"; got != want {
			t.Errorf("the steps are %q, want %q", got, want)
		}
		if guess := strings.Contains(s.Mechanic, "guess"); guess != (len(files) == 1) || !strings.Contains(s.Mechanic, "event.nid") {
			t.Errorf("it says %q, want event.nid, called a guess only if no field was named", s.Mechanic)
		}
		if sent := replayed(s).MessageEvents(3); len(sent) != 1 || sent[0].To != "2" {
			t.Errorf("the messages of the last step are %v, want one message to 2", sent)
		}
	}
	_, err := recorded.Open([]recorded.File{recorded.Fields{Process: "node"}.File(), log})
	if wrong, ok := errors.AsType[*recorded.FieldError](err); !ok || !strings.Contains(err.Error(), "event.nid") {
		t.Errorf("a wrong field gives %v, %v, want a FieldError that names event.nid", wrong, err)
	}
}

// A field of a log line keeps its own value when a nested object has a field of the same name.
func TestFieldsOfOneName(t *testing.T) {
	const line = `{"msg":"trace","event":{"name":"Send","nid":"1","msg":{"to":"2"}}}` + "\n"
	s, err := recorded.Open([]recorded.File{{Content: []byte(line + strings.Replace(line, "trace", "other", 1))}})
	if err != nil {
		t.Fatal(err)
	}
	var all []string
	for _, v := range replayed(s).View(2).Values() {
		all = append(all, v.Key+"="+v.Value)
	}
	got := strings.Join(all, " ")
	if want := `1/msg=other 1/event.msg=[to |-> "2"]`; got != want {
		t.Errorf("the values are %s, want %s", got, want)
	}
}
