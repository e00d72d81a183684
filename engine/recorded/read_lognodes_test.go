package recorded_test

import (
	"fmt"
	"strings"
	"testing"
)

// election returns a log in which n1 becomes the leader, and n2 stays a follower. In prefix and fields, # stands for the
// number of the node, and ? for that of the line.
func election(prefix, fields string) string {
	var b strings.Builder
	for i, line := range []struct{ node, event, role string }{
		{"1", "start", "follower"}, {"2", "start", "follower"}, {"1", "win", "leader"}, {"2", "beat", "follower"},
	} {
		fill := strings.NewReplacer("#", line.node, "?", fmt.Sprint(i), "NAME", map[string]string{"1": "alpha", "2": "beta"}[line.node])
		fmt.Fprintf(&b, "%s{%s\"event\": %q, \"role\": %q}\n", fill.Replace(prefix), fill.Replace(fields), line.event, line.role)
	}
	return b.String()
}

func TestNodesStayApart(t *testing.T) {
	const apart, merged = "start(n1); start(n2); win(n1); beat(n2)", "start; start; win; beat"
	named := strings.NewReplacer("n1", "alpha", "n2", "beta").Replace(apart)
	for _, c := range []struct{ name, prefix, fields, want string }{
		{name: "docker compose", prefix: "n#-1  | ", want: apart},
		{name: "docker compose with times", prefix: "NAME-1  | 2026-05-04T09:00:0?.000000001Z ", want: named},
		{name: "foreman", prefix: "09:00:0? NAME | ", want: named},
		{name: "kubectl", prefix: "[pod/n#/server] ", want: apart},
		{name: "kubectl with the containers of one pod", prefix: "[pod/raft/NAME] ", want: named},
		{name: "journalctl", prefix: "May 04 09:00:0? NAME raftd[41]: ", want: named},
		{name: "journalctl of one host", prefix: "2026-05-04T09:00:0?+0000 host NAME[41#]: ", want: named},
		{name: "docker compose in colour", prefix: "\x1b[3#mn#-1  |\x1b[0m ", want: apart},
		{name: "pdsh", prefix: "NAME: ", want: named},
		{name: "grep", prefix: "n#.ndjson:", want: apart},
		{name: "grep with folders and line numbers", prefix: "logs/NAME/app.log:1?:", want: named},
		{name: "a quoted email", prefix: "> NAME-1  | ", want: named},
		{name: "a logger's own layout", prefix: "2026-05-04 09:00:0?,123 [n#] INFO ", want: apart},
		{name: "a word after a time", prefix: "2026/05/04 09:00:0? NAME: ", want: named},
		{name: "a named value", prefix: "term=? node=n# ", want: apart},

		{name: "a time and a level", prefix: "2026-05-04T09:00:0?Z INFO ", want: merged},
		{name: "a place in the source", prefix: "2026/05/04 09:00:0? main.go:4#: ", want: merged},
		{name: "words", prefix: "INFO NAME is done: ", want: merged},
		{name: "a word after the level", prefix: "2026-05-04 09:00:0?,123 INFO [n#] ", want: merged},
		{name: "a word after a direction", prefix: "09:00:0? send n# ", want: merged},
		{name: "a count", prefix: "term=# ", want: merged},
		{name: "the number of the line", prefix: "1?:", want: merged},
		{name: "one container", prefix: "app-1  | ", want: merged},

		{name: "a field wins over a prefix", prefix: "app-#  | ", fields: `"node": "n#", `, want: apart},
		{name: "one pid loses to a prefix", prefix: "n#-1  | ", fields: `"pid": 1, `, want: apart},
		{name: "one pid loses to hostnames", fields: `"pid": 1, "hostname": "n#", `, want: apart},
		{name: "one host loses to threads", fields: `"host": "h", "thread": "n#", `, want: apart},
		{name: "hostnames alone", fields: `"hostname": "n#", `, want: apart},
		{name: "pids that tell the hosts apart", fields: `"pid": "n#", "hostname": "NAME", `, want: apart},
		{name: "each node has one peer", prefix: "n#-1  | ", fields: `"peer": "NAME", `, want: apart},
		{
			name:   "the threads of one node that sends messages",
			fields: `"node": "a", "thread": "n#", "from": "a", "to": "b", `,
			want:   "start(a); start(a); win(a); beat(a)",
		},
		{name: "tid", fields: `"tid": "n#", `, want: apart},
		{name: "thread_id", fields: `"thread_id": "n#", `, want: apart},
		{name: "one pid loses to threadId", fields: `"pid": 1, "threadId": "n#", `, want: apart},
		{name: "goroutine", fields: `"goroutine": "n#", `, want: apart},
		{name: "tid loses to a prefix", prefix: "n#-1  | ", fields: `"tid": "NAME", `, want: apart},
		{name: "tid loses to hostnames", fields: `"tid": "NAME", "hostname": "n#", `, want: apart},
		{name: "the transactions of one node", fields: `"node": "a", "tid": #, `, want: "start(a); start(a); win(a); beat(a)"},
		{name: "a plain word loses to one node", prefix: "NAME ", fields: `"node": "a", `, want: "start(a); start(a); win(a); beat(a)"},
		{name: "the peers of one node", fields: `"node": "a", "peer": "n#", `, want: "start(a); start(a); win(a); beat(a)"},
	} {
		if got := actionsOf(openText(t, election(c.prefix, c.fields))); got != c.want {
			t.Errorf("%s: the steps are %s, want %s", c.name, got, c.want)
		}
	}
}

func TestSharedThreadNamesDoNotJoinNodes(t *testing.T) {
	const log = `n1-1 | {"thread": "main", "event": "a"}
n2-1 | {"thread": "main", "event": "b"}
n1-1 | {"thread": "timer", "event": "c"}
`
	if got, want := actionsOf(openText(t, log)), "a(n1); b(n2); c(n1)"; got != want {
		t.Errorf("the steps are %s, want %s", got, want)
	}
}

func TestLinesBesideMessagesKeepTheirNodes(t *testing.T) {
	const log = `n1-1 | {"pid": 1, "src": "n1", "dest": "n2", "type": "Ping"}
n2-1 | {"pid": 1, "src": "n2", "dest": "n1", "type": "Pong"}
n1-1 | {"pid": 1, "type": "Win"}
n2-1 | {"pid": 1, "type": "Lose"}
{"pid": 1, "type": "End"}
`
	if got, want := actionsOf(openText(t, log)), "Ping(n1); Pong(n2); Win(n1); Lose(n2); End(no prefix)"; got != want {
		t.Errorf("the steps are %s, want %s", got, want)
	}
}

func TestLevelsAndDirectionsAreNoNodes(t *testing.T) {
	for _, words := range [][2]string{{"INFO", "WARN"}, {"I0504", "E0504"}, {"send", "recv"}, {"request", "response"}} {
		log := words[0] + `: {"event": "a"}` + "\n" + words[1] + `: {"event": "b"}` + "\n"
		if got, want := actionsOf(openText(t, log)), "a; b"; got != want {
			t.Errorf("with the prefixes %v, the steps are %s, want %s", words, got, want)
		}
	}
}

func TestTooManyValuesAreNamedAsTheCause(t *testing.T) {
	var log strings.Builder
	for i := range 2002 {
		fmt.Fprintf(&log, "{\"node\": \"n%d\", \"event\": \"a\"}\n", i/2)
	}
	s := openText(t, log.String())
	checkWarnings(t, s, "The field node has more than 1,000 values")
	if strings.Contains(s.Mechanic, "No field names a process") {
		t.Errorf("the note is %q, although node names the processes", s.Mechanic)
	}
}
