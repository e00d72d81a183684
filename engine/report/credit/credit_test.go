package credit_test

import (
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/report/credit"
	"interleave/scenarios"
)

func TestCreditClaimsOnlyRunsThatABuildHasMade(t *testing.T) {
	all := scenarios.All()
	for link, want := range map[string]string{
		"hdds-17458?k=15&p=report":                "steps 1 to 27 on real Ozone master 376c0bac",
		"hdds-17458?v=om1.wait.om2.wait&p=report": "steps 1 to 27 on real Ozone master 376c0bac",
		"hdds-17458?v=om2.wait&p=report":          "In other runs",
		"hdds-16804?p=resent":                     "on real Ozone master 376c0bac and Ozone 2.2.0. They mocked SCM",
		"hdds-17458?e=a1.a1":                      "In other runs",
		"hdds-16832?p=control-min-commit":         "In other runs", // it did not reproduce
		"hdds-16832?p=rebootstrap":                "In other runs", // the builds took other events
		"etcd-13766?p=report":                     "Nothing here was run on real etcd",
	} {
		id, query, _ := strings.Cut(link, "?")
		at, err := address.Parse(all, "/s/"+id, query)
		if err != nil {
			t.Fatal(err)
		}
		if got := credit.OfRun(at).String(); !strings.Contains(got, want) {
			t.Errorf("%s has the credit %q, want %q", link, got, want)
		}
	}
}

func TestPatchNamesTheCodeThatWasRun(t *testing.T) {
	const fromTicket = "The model's authors wrote the patch from the ticket's description and did not run the attached patch."
	all := scenarios.All()
	for id, want := range map[string]string{
		"hdds-17579": "The real patch was run on Ozone master 376c0bac.",
		"hdds-16832": "The real patch was run on Ozone master 376c0bac with pull request 12383.",
		"hdds-17458": fromTicket + " The model’s patch was run on Ozone master 376c0bac.",
		"hdds-16804": fromTicket + " The model’s patch was run on Ozone master 376c0bac.",
		"hdds-16810": fromTicket + " The model’s patch was run on Ozone master 376c0bac.",
		"etcd-13766": "The model's authors modelled the fix, and did not run its code.",
	} {
		if got := credit.OfPatch(engine.Find(all, id)); got != want {
			t.Errorf("%s: got %q, want %q", id, got, want)
		}
	}
}
