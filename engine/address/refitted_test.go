package address_test

import (
	"testing"

	"interleave/engine/address"
)

// The notice r lasts for one page. The mark of a found run lasts until the reader changes the run.
func TestMarksOfApply(t *testing.T) {
	const found = "/s/hdds-17458?e=a1.a2&x=found&r=2"
	same := func(a address.Address) address.Address { return a }
	for _, c := range []struct {
		name, link string
		do         func(address.Address) address.Address
		want       string
	}{
		{name: "as it is", link: found, do: same, want: found},
		{
			name: "another step", link: found,
			do:   func(a address.Address) address.Address { return a.AtStep(1) },
			want: "/s/hdds-17458?e=a1.a2&k=1&x=found",
		},
		{
			name: "the event that comes next", link: found,
			do:   func(a address.Address) address.Address { return a.AtStep(1).Then(a.Schedule[1]) },
			want: "/s/hdds-17458?e=a1.a2&x=found",
		},
		{
			name: "an event of the reader", link: found,
			do:   func(a address.Address) address.Address { return a.Then(a.Schedule[0]) },
			want: "/s/hdds-17458?e=a1.a2.a1",
		},
		{name: "a step beyond the run", link: "/s/hdds-17458?e=a1&r=3", do: same, want: "/s/hdds-17458?e=a1"},
		{name: "the value of another program", link: "/s/hdds-17458?e=a1&r=mail", do: same, want: "/s/hdds-17458?e=a1"},
	} {
		a, err := parse(t, c.link)
		if err != nil {
			t.Fatalf("%s: %v", c.name, err)
		}
		if got := c.do(a).String(); got != c.want {
			t.Errorf("%s: %s, want %s", c.name, got, c.want)
		}
	}
}

// Another program may have added r to a link, even twice.
func TestRepeatedRIsIgnored(t *testing.T) {
	for query, want := range map[string]int{"e=a1.a2&r=a&r=b": 0, "e=a1.a2&r=2&r=1": 2} {
		a, err := address.Parse(all, "/s/hdds-17458", query)
		if err != nil {
			t.Fatalf("%s is refused: %v", query, err)
		}
		if a.Refitted != want {
			t.Errorf("%s has the notice of step %d, want %d", query, a.Refitted, want)
		}
	}
}
