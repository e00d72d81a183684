package credit_test

import (
	"strings"
	"testing"

	"interleave/engine/address"
	"interleave/engine/report/credit"
	"interleave/scenarios"
)

func TestCreditClaimsOnlyRunsThatABuildHasMade(t *testing.T) {
	all := scenarios.All()
	for link, want := range map[string]string{
		"hdds-17458?k=15&p=report":                "steps 1 to 27 on real Ozone 2.2.0",
		"hdds-17458?v=om1.wait.om2.wait&p=report": "steps 1 to 27 on real Ozone 2.2.0",
		"hdds-17458?v=om2.wait&p=report":          "In other runs",
		"hdds-16804?p=resent":                     "on real Ozone 2.2.0. They mocked SCM",
		"hdds-17458?e=a1.a1":                      "In other runs",
		"hdds-17579?p=linearizable":               "In other runs", // it did not reproduce
		"hdds-17579?p=limit":                      "In other runs", // the build took another order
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
