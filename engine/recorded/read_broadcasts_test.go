package recorded_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine"
)

// arrowsOf returns the messages of a file's run, each with the steps in which it leaves and arrives.
func arrowsOf(s *engine.Scenario) (all []string) {
	for _, f := range replayed(s).Flights() {
		all = append(all, fmt.Sprintf("%s>%s %d-%d", f.From, f.To, f.Start, f.End))
	}
	slices.Sort(all)
	return all
}

const paxos = `{"node":"a","event":"send","msg":{"type":"Prepare","from":"a","to":["b","c"]}}
{"node":"b","event":"recv","msg":{"type":"Prepare","from":"a","to":["b","c"]}}
{"node":"c","event":"recv","msg":{"type":"Prepare","from":"a","to":["b","c"]}}
{"node":"b","event":"send","msg":{"type":"Promise","from":"b","to":"a"}}
{"node":"a","event":"recv","msg":{"type":"Promise","from":"b","to":"a"}}
{"node":"a","event":"send","msg":{"type":"Tick","from":"a","to":"a"}}
{"node":"a","event":"recv","msg":{"type":"Tick","from":"a","to":"a"}}
`

func TestBroadcastsAndMessagesToOneself(t *testing.T) {
	four := []string{"a>a 6-7", "a>b 1-2", "a>c 1-3", "b>a 4-5"}
	for _, c := range []struct {
		name, log string
		want      []string
	}{
		{name: "a list", log: paxos, want: four},
		{name: "a star", log: strings.ReplaceAll(paxos, `["b","c"]`, `"*"`), want: four},
		{name: "a star beside a client", log: strings.ReplaceAll(paxos, `["b","c"]`, `"*"`) + `{"node":"client","event":"wait"}`, want: four},
		{name: "events that name no direction", log: strings.NewReplacer("send", "post", "recv", "take").Replace(paxos), want: four},
		{name: "the line's own fields", log: strings.NewReplacer(`"msg":{`, "", "}}", "}").Replace(paxos), want: four},
		{name: "receipts that name one receiver", log: strings.NewReplacer(
			`"b","event":"recv","msg":{"type":"Prepare","from":"a","to":["b","c"]`, `"b","event":"recv","msg":{"type":"Prepare","from":"a","to":"b"`,
		).Replace(paxos), want: four},
		{name: "a receiver that has no line", log: paxos[:strings.Index(paxos, `{"node":"c"`)], want: []string{"a>b 1-2", "a>c 1-0"}},
		{name: "the log of the sender alone", log: paxos[:strings.Index(paxos, `{"node":"b"`)], want: []string{"a>b 1-0", "a>c 1-0"}},
		{
			name: "lines that name only their own end",
			log: `{"node":"a","event":"send","from":"a"}
{"node":"b","event":"recv","to":"b"}
{"node":"b","event":"recv","to":["a","b"]}`,
		},
		{
			name: "a list of numbers that is no message",
			log:  `{"node":1,"event":"move","to":[2,7]}` + "\n" + `{"node":2,"event":"move","to":[1,3]}`,
		},
		{
			name: "a list with the sender, and receipts that name only the sender",
			log: `{"node":"a","event":"send","type":"Vote","to":["a","b"]}
{"node":"a","event":"recv","type":"Vote","from":"a"}
{"node":"b","event":"recv","type":"Vote","from":"a"}`,
			want: []string{"a>a 1-2", "a>b 1-3"},
		},
		{
			name: "lines that are messages",
			log: `{"src":"a","dest":"b","type":"Ping"}
{"src":"b","dest":"a","type":"Pong"}
{"src":"c","dest":"a","type":"Pong"}
{"src":"a","dest":["b","c"],"type":"Done"}`,
			want: []string{"a>b 1-1", "a>b 4-4", "a>c 4-4", "b>a 2-2", "c>a 3-3"},
		},
		{
			name: "a change from a name to the same name",
			log:  `{"node":"a","event":"elect","leader":{"from":"a","to":"a"}}` + "\n" + `{"node":"b","event":"elect"}`,
		},
	} {
		if diff := cmp.Diff(c.want, arrowsOf(openText(t, c.log))); diff != "" {
			t.Errorf("%s (-want +got):\n%s", c.name, diff)
		}
	}
}

func TestBroadcastsOfAHugeLogAreLimited(t *testing.T) {
	log := repeat(2000, "\n", func(i int) string { return fmt.Sprintf(`{"node":"n%d","event":"send","to":"*"}`, i%1000) })
	checkWarnings(t, openText(t, log), "too many messages")
}
