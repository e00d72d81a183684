package address_test

import (
	"net/url"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"interleave/engine/address"
)

// Paste finds a link in whatever text people and programs put around it, and reports what it has
// stripped.
func TestPaste(t *testing.T) {
	const link = "/s/hdds-17458?v=om1.wait&e=a1.s1.f1&k=2"
	const whole = "https://viz.example.org/class" + link
	for _, c := range []struct{ text, want, taken string }{
		{link, link, ""},
		{whole, link, ""},
		{"etcd-13766", "/s/etcd-13766", ""},
		{"https://github.com/etcd-io/etcd/issues/13766", "/s/etcd-13766", ""},
		{"viz.example.org" + link, link, ""},
		{" \n" + whole + "\u200b\n", link, ""},
		{"<" + whole + ">", link, "marks"},
		{`"` + whole + `".`, link, "marks"},
		{"`" + whole + "`", link, "marks"},
		{"“" + whole + "”,", link, "marks"},
		{"(" + whole + ")", link, "marks"},
		{"[the answers part](" + whole + ")", link, "marks"},
		{"[here](" + whole + ").", link, "marks"},
		{whole + ".", link, "marks"},
		{whole + "),", link, "marks"},
		{"Look at " + whole + ", there it breaks.", link, "words marks"},
		{"https://viz.example.org/class/s/hdds-17458?v=om1.wa\nit&e=a1.s1.f1&k=2", link, "breaks"},
		{"> see <https://viz.example.org/class/s/hdds-17458?v=om1.wait&e=a1.s1\n.f1&k=2> for more", link, "breaks words marks"},
		{strings.ReplaceAll(whole, "&", "&amp;"), link, "codes"},
		{strings.Replace(whole, "?", "%3F", 1), link, "codes"},
		{"https://safe.example.com/?url=" + url.QueryEscape(whole) + "&data=05%7C02", link, "outer"},
		{"https://www.example.com/url?q=" + url.QueryEscape(whole) + "&sa=D", link, "outer"},
		{strings.NewReplacer("?", "%3F", "=", "%3D", "&", "%26").Replace(whole), link, "codes"},
		{"https://defense.example.com/v3/__" + whole + "__;!!Nm4xYz!AbC$", link, "outer"},
		{"https://defense.example.com/v2/url?u=https-3A__viz.example.org_class_s_hdds-2D17458-3Fv-3Dom1.wait-26e-3Da1.s1.f1-26k-3D2&d=DwMFaQ&c=x", link, "outer"},
		{"https://issues.apache.org/jira/browse/HDDS-17458", "/s/hdds-17458", ""},
		{"HDDS-17458", "/s/hdds-17458", ""},
		{"hdds-17458", "/s/hdds-17458", ""},
		{"hdds-17458?p=report", "/s/hdds-17458?p=report", ""},
		{"HDDS-17458.", "/s/hdds-17458", "marks"},
		{"see HDDS-17458 please", "/s/hdds-17458", "words"},
		{"/s/HDDS-17458?p=report", "/s/hdds-17458?p=report", ""},
		{"https://example.org/s/hdds/s/hdds-17458?p=report", "/s/hdds-17458?p=report", ""},
		{"/s/hdds-17458/walk/3", "/s/hdds-17458/walk/3", ""},
		{"http://h/s/hdds-17458/walk/3?answer=a.", "/s/hdds-17458/walk/3?answer=a", "marks"},
		{"/s/hdds-17458/about#17458-10", "/s/hdds-17458/about#17458-10", ""},
		{"/s/hdds-17458/check?v=om1.wait", "/s/hdds-17458/check?v=om1.wait", ""},
		{"hdds-17458/walk/2", "/s/hdds-17458/walk/2", ""},
		{"http://h/l/4k0w2m9", "/l/4k0w2m9", ""},
		{"http://h/l/4K0W2M9/.", "/l/4k0w2m9", "marks"},
		{"viz step hdds-17458 -p report", "/s/hdds-17458?p=report", ""},
		{"$ viz step hdds-17458 --set om1=wait a1.s1", "/s/hdds-17458 +om1=wait +a1.s1", ""},
		{"viz step hdds-17458 --setup patched --set 'om2=wait-one' a1 s1", "/s/hdds-17458 +patched om2=wait-one +a1 s1", ""},
		{"viz step '" + link + "' f1", link + " + +f1", ""},
		{"viz step --json --base https://h/ hdds-17458 -p report", "/s/hdds-17458?p=report", ""},
		{"viz check hdds-17458 --max-depth 15 --setup patched", "/s/hdds-17458 +patched +", ""},
		{"viz check '" + whole + "'", link + " + +", ""},
	} {
		p, ok := address.Paste(all, c.text)
		got := p.Path
		if p.Query != "" {
			got += "?" + p.Query
		}
		if p.Fragment != "" {
			got += "#" + p.Fragment
		}
		if p.Command && p.Set != nil || p.Events != nil || strings.HasSuffix(c.want, "+") {
			got += " +" + strings.Join(p.Set, " ") + " +" + strings.Join(p.Events, " ")
		}
		if !ok || got != c.want {
			t.Errorf("%q is %q, %v, want %q", c.text, got, ok, c.want)
		}
		var taken []string
		for _, k := range p.Taken {
			taken = append(taken, string(k))
		}
		if strings.Join(taken, " ") != c.taken {
			t.Errorf("%q: taken off %v, want %q", c.text, taken, c.taken)
		}
	}
	for _, none := range []string{
		"",
		"hello",
		"https://example.org/",
		"viz list",
		"viz step '/s/hdds-17458?e=a1' -p report",
		"hdds-",
		"see /t/hdds-17458",
		strings.Repeat("x /s/", 1<<20),
	} {
		if p, ok := address.Paste(all, none); ok {
			t.Errorf("Paste(%.40q) = %+v, want no link", none, p)
		}
	}
}

// Paste recovers any address after it was quoted, broken across lines, escaped or wrapped in a redirect.
func TestPasteAnything(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		a := anyAddress(t).Stamped("0a1b")
		text := "http://127.0.0.1:8080" + a.String()
		for _, how := range rapid.SliceOfN(rapid.SampledFrom([]string{"wrap", "break", "amp", "outer", "quote", "stop"}), 0, 3).Draw(t, "how") {
			switch how {
			case "wrap":
				text = "<" + text + ">"
			case "quote":
				text = "“" + text + "”"
			case "stop":
				text += "."
			case "break":
				at := rapid.IntRange(len("http://127.0.0.1:8080/s/")-1, len(text)-1).Draw(t, "at")
				text = text[:at] + "\r\n" + text[at:]
			case "amp":
				text = strings.ReplaceAll(text, "&", "&amp;")
			case "outer":
				text = "https://filter.example.com/v1/?u=" + url.QueryEscape(strings.Trim(text, "<>“”.")) + "&k=secret"
			}
		}
		p, ok := address.Paste(all, text)
		if !ok {
			t.Fatalf("Paste(%q) finds no link, want %s", text, a)
		}
		if b, err := p.State(all); err != nil || b.String() != a.String() {
			t.Fatalf("Paste(%q) leads to %s, %v, want %s", text, b, err, a)
		}
	})
}

// A shared link that is cut off anywhere after its first key never silently shows another state. Either
// parsing fails, or the address says that something was lost.
func TestCutLinks(t *testing.T) {
	check := func(t interface{ Errorf(string, ...any) }, a address.Address) {
		link := a.Stamped("0a1b").String()
		first := strings.Index(link, "?m") + len("?m")
		for n := first; n < len(link); n++ {
			path, query, _ := strings.Cut(link[:n], "?")
			b, err := address.Parse(all, path, query)
			if err == nil && b.Lost == "" {
				t.Errorf("%s, cut to %s, is read as %s, and nothing is said", link, link[:n], b)
			}
		}
		path, query, _ := strings.Cut(link, "?")
		if b, err := address.Parse(all, path, query); err != nil || b.Lost != "" || b.String() != link {
			t.Errorf("the whole link is read as %s, %v, with Lost = %q, want %s and nothing lost", b, err, b.Lost, link)
		}
		tracked := query + "&fbclid=x1&utm_source=mail"
		b, err := address.Parse(all, path, tracked)
		if err != nil {
			t.Errorf("parsing %s?%s failed: %v", path, tracked, err)
			return
		}
		if b.Lost != "" {
			t.Errorf("%s?%s has Lost = %q, want nothing lost", path, tracked, b.Lost)
		}
		if len(b.Foreign) != 2 {
			t.Errorf("%s?%s has Foreign = %v, want the two tracking parameters", path, tracked, b.Foreign)
		}
		if got := b.AtStep(b.Step).String(); got != a.String() {
			t.Errorf("%s?%s is read as %s, want %s", path, tracked, got, a)
		}
	}
	for _, s := range all {
		for _, p := range s.Presets {
			setup, events, err := s.Preset(p.Name)
			if err != nil {
				t.Fatal(err)
			}
			a := address.Of(s, setup, events)
			a.Preset = p.Name
			check(t, a)
			a.Preset = ""
			check(t, a)
		}
	}
	rapid.Check(t, func(t *rapid.T) { check(t, wholeAddress(t)) })
}

// Unknown query parameters are ignored and named in a notice. A single letter is taken for a parameter
// of a newer version.
func TestOtherParts(t *testing.T) {
	for _, c := range []struct{ query, shown, says string }{
		{
			query: "p=report&fbclid=IwAR0&utm_source=a&utm_source=b",
			shown: "/s/hdds-17458?p=report",
			says:  `Ignored, because other programs add this to links: "fbclid", "utm_source".`,
		},
		{"p=report&z=1&y=2", "/s/hdds-17458?p=report", `Ignored, because this version does not know it: "z", "y".`},
		{"%zz=1&p=report&x%", "/s/hdds-17458?p=report", `Ignored, because other programs add this to links: "".`},
		{"p=report", "/s/hdds-17458?p=report", ""},
	} {
		a, err := parse(t, "/s/hdds-17458?"+c.query)
		if err != nil {
			t.Errorf("parsing %s failed: %v", c.query, err)
			continue
		}
		if a.String() != c.shown {
			t.Errorf("%s is read as %s, want %s", c.query, a, c.shown)
		}
		if got := strings.Join(a.LeftOut(), " "); got != c.says {
			t.Errorf("%s has the notice %q, want %q", c.query, got, c.says)
		}
	}
}

// For any text, Paste finds either no link or a link to one of our paths.
func FuzzPaste(f *testing.F) {
	for _, seed := range []string{
		"<http://h/s/hdds-17458?p=report>.",
		"viz step hdds-17458 'a b",
		"a%3Fb%2Fs%2F",
		"[x](y",
		"hdds-17458?(#",
		"/l/",
		"\xff\xff%3F",
		"ȺȺ/s/hdds-17458%3fp=report%3F",
		"https://f/?u=http%3A%2F%2Fh%2Fs%2Fhdds-17458%3Fp%3Dreport",
	} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		p, ok := address.Paste(all, text)
		if !ok {
			return
		}
		if !strings.HasPrefix(p.Path, "/s/") && !strings.HasPrefix(p.Path, "/l/") && !strings.HasPrefix(p.Path, "/room/") {
			t.Fatalf("Paste(%q) has the path %q, want one under /s/, /l/ or /room/", text, p.Path)
		}
		if link := address.With(p.Path, p.Query); p.Reads(all) && !p.Command {
			// Without the #, a mark at the end of the link would be taken for that of a sentence.
			if again, ok := address.Paste(all, link+"#"); !ok || address.With(again.Path, again.Query) != link {
				t.Fatalf("%q leads to %q, and that to %q, want the same link twice", text, link, address.With(again.Path, again.Query))
			}
		}
		if strings.HasPrefix(p.Path, "/s/") {
			_, _ = p.State(all)
		}
	})
}
