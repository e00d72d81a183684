package export_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/scenarios/kit"
	"interleave/scenarios/testdata/clustertest"
)

// The clients differ in their roles and in a minor place, and a message may wait for one replica. The page compares
// none of that.
func TestExportComparesWhatThePageCompares(t *testing.T) {
	all := []*engine.Scenario{clustertest.Scenario(clustertest.Options{})}
	for _, c := range []struct {
		name, query string
		want        []string // the rows of the table of differences
	}{
		{name: "only a client and an inbox have changed", query: "k=1&p=report"},
		{name: "one replica has the entry", query: "p=report", want: []string{"replica r1 r2 r3", "entries/0 e0 empty empty"}},
		{name: "one replica is fenced", query: "v=c2.patched&e=v2.d3-2", want: []string{"replica r1 r2 r3", "fenced yes no no"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			a, err := address.Parse(all, "/s/"+clustertest.ID, c.query)
			if err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(c.want, differenceRows(t, a)); diff != "" {
				t.Errorf("the table of differences (-want +got):\n%s", diff)
			}
		})
	}
}

func TestRoleAloneIsNoDifference(t *testing.T) {
	all := []*engine.Scenario{kit.Ready(clustertest.Tombstone())}
	for _, c := range []struct {
		name, query string
		want        []string
	}{
		{name: "converged", query: "e=w1.w2"},
		{
			name:  "one node has the key",
			query: "e=w1",
			want:  []string{"replica n1 n2", "role PRIMARY REPLICA", "key yes no", "write yes no"},
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			a, err := address.Parse(all, "/s/"+clustertest.TombstoneID, c.query)
			if err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(c.want, differenceRows(t, a)); diff != "" {
				t.Errorf("the table of differences (-want +got):\n%s", diff)
			}
		})
	}
}

// differenceRows returns the rows of the table of differences in the text export of a run.
func differenceRows(t *testing.T, a address.Address) (rows []string) {
	t.Helper()
	_, table, _ := strings.Cut(file(t, "text", a).Content, "replicas differ in:\n")
	for line := range strings.Lines(table) {
		rows = append(rows, strings.Join(strings.Fields(line), " "))
	}
	return rows
}

func TestOpenedFileHasNoEmptySetupAndNoReplicas(t *testing.T) {
	text := file(t, "jira", openedRun(t, fleetLog(2, 3))).Content
	for _, unwanted := range []string{"setup  ·", "replicas"} {
		if strings.Contains(text, unwanted) {
			t.Errorf("the Jira text has %q:\n%s", unwanted, text)
		}
	}
}
