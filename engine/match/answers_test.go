package match_test

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/match"
	"interleave/engine/symptom"
)

// TestAnswersOfRuns compares the answers with the models' properties, for presets and random runs. "bug"
// needs a run that violates the property of the report, and such a run does not get "no-sign".
func TestAnswersOfRuns(t *testing.T) {
	for _, c := range []struct{ report, version, property string }{
		{"17458", "shipped", "agreement"}, {"16832", "shipped", "no-unhandled-error"}, {"16804", "shipped", "no-lost-command"},
		{"17579", "shipped", "fresh-default"}, {"16810", "release", "bcsid-held"},
	} {
		s := reportOf(c.report)
		failing := 0
		random := rand.New(rand.NewPCG(3, 4))
		for _, p := range s.Presets {
			setup, schedule, _ := s.Preset(p.Name)
			// A crash writes no line, so a log has answers that the model has forgotten.
			if !setup.Is(s.Switches[0].Key, c.version) || c.report == "17458" && setup.Is("crash", "on") {
				continue
			}
			for i := range *seeds {
				run := schedule
				cluster := &cluster{Rand: random, debug: i%2 == 0}
				if i > 1 {
					run = wander(random, setup.Machine(), 40)
				}
				trace := engine.Replay(setup.Machine(), run)
				d := diagnosisOf(t, s, cluster, trace)
				violated := violates(setup.Machine(), run, c.property)
				isFalseAlarm := d.Answer == symptom.Bug && !violated
				isMissed := d.Answer == symptom.NoSign && violated
				if isFalseAlarm || isMissed {
					t.Errorf("%s %s %s, DEBUG %v: the diagnosis %q (%s) contradicts the run, which violates %s: %v",
						s.ID, setup.Label(), s.Codes(run), cluster.debug, d.Answer, d.Reason, c.property, violated)
				}
				if violated && d.Answer != "" {
					failing++
				}
			}
		}
		if failing == 0 {
			t.Errorf("%s: no failing run wrote a log", s.ID)
		}
	}
}

// diagnosisOf returns the diagnosis for the logs of a run. It has no answer if the run writes no line.
func diagnosisOf(t *testing.T, s *engine.Scenario, c *cluster, trace engine.Trace) symptom.Diagnosis {
	t.Helper()
	logs, _ := c.logs(t, trace)
	if logs == nil {
		return symptom.Diagnosis{}
	}
	lines, err := match.Of(s, logs, 0)
	if err != nil {
		t.Fatal(err)
	}
	return match.Diagnosis(lines)
}

// TestAnswersOfEditedLogs checks the cases that differ from a real log in one fact.
func TestAnswersOfEditedLogs(t *testing.T) {
	const message = `: Cannot invoke "org.apache.hadoop.ozone.om.helpers.OMNodeDetails.getOMDBCheckpointEndpointUrl(boolean, boolean, boolean)" because "leader" is null`
	for _, c := range []struct {
		name, files, in string // in: the beginning of the names of the files that are edited
		edits           []string
		want            symptom.Answer
	}{
		{"the answers are to two requests", "17458-report/*", "om2", []string{`"104"`, `"105"`}, symptom.Maybe},
		{"om2 refuses the request when it applies it again", "17458-report/*", "om2-audit", []string{`CREATE_SNAPSHOT {"volume":"vol1","bucket":"photos","snapshotName":"snap1","Transaction":"101"`, `DELETE_BUCKET {"volume":"vol1","bucket":"photos","Transaction":"104"`}, symptom.Bug},
		{"the bucket is not empty", "17458-report/*", "om2", []string{"CONTAINS_SNAPSHOT", "BUCKET_NOT_EMPTY"}, symptom.NoSign},
		{"the parameters are a Java map", "17458-report/*audit.log", "om", []string{`":"`, "=", `","`, ", ", `"`, ""}, symptom.Bug},
		{"Java 11 has no message", "16832-report/om1*", "om", []string{message, ""}, symptom.Bug},
		{"something else is null", "16832-report/om1*", "om", []string{message, `: "db" is null`}, symptom.Maybe},
		{"the download fails", "16832-report/om1*", "om", []string{
			"java.lang.NullPointerException" + message,
			"java.io.IOException",
		}, symptom.Maybe},
		{"the task only expires", "16804-report/*", "d", []string{"SCM leader has new term", "the deadline has passed"}, symptom.Maybe},
		{"all tasks run", "16804-report/*", "d", []string{"Ignoring QUEUED", "Successful DONE"}, symptom.NoSign},
	} {
		files := realLogs(t, c.files)
		for name, text := range files {
			if strings.HasPrefix(name, c.in) {
				files[name] = strings.NewReplacer(c.edits...).Replace(text)
			}
		}
		if d := match.Diagnosis(linesOf(t, reportOf(c.files), files)); d.Answer != c.want {
			t.Errorf("%s: %+v, want %s", c.name, d, c.want)
		}
	}
}

// TestTermination checks that HDDS-16092 needs the cause behind a request of several lines.
func TestTermination(t *testing.T) {
	const log = `2026-03-01 12:00:02,274 INFO a.OzoneManagerStateMachine: LastAppliedIndex is set from TransactionInfo from OM DB as (t:1, i:1)
2026-03-01 12:00:03,411 ERROR a.OzoneManagerStateMachine: Terminating with exit status 1: Request cmdType: CommitKey
clientId: "client-1"
 failed with exception
`
	var answers []symptom.Answer
	for _, cause := range []string{"", "java.io.IOException: disk full", "java.lang.IllegalArgumentException: Trying to set updateID to 1 which is not greater"} {
		answers = append(answers, match.Diagnosis(linesOf(t, reportOf("16092"), map[string]string{"om1.log": log + cause})).Answer)
	}
	if want := []symptom.Answer{symptom.Maybe, symptom.Maybe, symptom.Bug}; !slices.Equal(answers, want) {
		t.Errorf("the answers are %v, want %v", answers, want)
	}
}
