//go:build long

package cli

import (
	"context"
	"html"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"testing"

	"interleave/web"
)

// The lines around the boxes must not contradict them.
func TestStepTextAroundBoxes(t *testing.T) {
	for _, c := range []struct {
		link     string
		exit     int
		has, not []string
	}{
		{
			link: pausedRun,
			exit: exitOK,
			has:  []string{"waits for om2 to resume"},
			not:  []string{"✕", "inevitable", "no answer", "known limit"},
		},
		{
			link: crashedRun,
			exit: exitOK,
			has:  []string{"waits for om2 to restart", "\nUnpatched: ✕"},
			not:  []string{"✓"},
		},
		{
			link: strings.Replace(crashedRun, "v=om1.wait.om2.wait.crash.on", "v=crash.on&w=om1.wait.om2.wait.crash.on", 1),
			exit: exitViolated,
			has:  []string{"waits for om2 to restart"},
			not:  []string{": ✓"},
		},
		{
			link: stalledRun,
			exit: exitOK,
			has:  []string{"stall"},
			not:  []string{"✓", "o interleaving fails"},
		},
		{
			link: "/s/hdds-16810?v=damage.on&e=dm2-10-x&p=converges",
			exit: exitViolated,
			has:  []string{"step 20, disk damage", "\nPatched: ✕ Not this bug"},
			not:  []string{"false BCSID", "exit status"},
		},
		{
			link: "/s/hdds-16810?p=report",
			exit: exitViolated,
			has:  []string{"false BCSID"},
			not:  []string{"exit status"},
		},
		{
			link: "/s/hdds-17579?p=control-drained",
			exit: exitViolated,
			has:  []string{"The exit status is 1 because step 10 violates"},
		},
		{
			link: "/s/hdds-17579?p=control-drained&k=9",
			exit: exitOK,
			not:  []string{"exit status"},
		},
		{
			link: "/s/hdds-17458?v=om1.wait.om2.wait.pause.on&e=a1.a1.a1.a1.a2.a2.a2.a2.p1.p2",
			exit: exitOK,
			has:  []string{"to resume"},
			not:  []string{"✕", "exit status"},
		},
	} {
		_, verdict, _ := strings.Cut(mustRun(t, c.exit, "step", c.link), "\nstatus: ")
		for _, text := range c.has {
			if !strings.Contains(verdict, text) {
				t.Errorf("%s lacks %q:\n%s", c.link, text, verdict)
			}
		}
		for _, text := range c.not {
			if strings.Contains(verdict, text) {
				t.Errorf("%s: want no %q in\n%s", c.link, text, verdict)
			}
		}
	}
}

func TestExportsTellWaits(t *testing.T) {
	failure := regexp.MustCompile(`with the patch[^✓✕\n]{0,6}[✓✕]|the run fails at step|Release all holds`)
	for _, format := range []string{"text", "jira", "markdown", "mermaid", "svg", "shiviz", "repro"} {
		for link, awaited := range map[string]string{pausedRun: "om2 to resume", crashedRun: "om2 to restart"} {
			if out := mustRun(t, exitOK, "export", link, "--format", format); !strings.Contains(out, awaited) || failure.MatchString(out) {
				t.Errorf("the %s of %s does not only wait for %s:\n%s", format, link, awaited, out)
			}
		}
	}
	for _, format := range []string{"text", "repro", "svg"} {
		if out := mustRun(t, exitOK, "export", "/s/hdds-17458?e=a2.a2.a2", "--format", format); !failure.MatchString(out) {
			t.Errorf("the %s of a run that fails in its tail lacks that:\n%s", format, out)
		}
	}
}

func TestCommandOfJiraSummaryTellsTheStall(t *testing.T) {
	site := web.New(web.Config{Scenarios: testScenarios(), Log: slog.New(slog.DiscardHandler)})
	defer site.Shutdown(context.Background())
	w := httptest.NewRecorder()
	site.ServeHTTP(w, httptest.NewRequest(http.MethodGet, "http://localhost/s/hdds-16832/about", nil))
	command := regexp.MustCompile(`viz step "([^"]*)"`).FindStringSubmatch(html.UnescapeString(w.Body.String()))
	if command == nil {
		t.Fatal("the summary has no command")
	}
	out := mustRun(t, exitOK, "step", command[1])
	if !regexp.MustCompile(`(?s)\nUnpatched: ▲[^\n]*can get stuck.*\nPatched: ▲[^\n]*can get stuck`).MatchString(out) {
		t.Errorf("the output does not say that both versions can get stuck:\n%s", out)
	}
}
