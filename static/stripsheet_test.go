package static

import "testing"

func TestStripSheet(t *testing.T) {
	for _, c := range []struct{ name, sheet, want string }{
		{"a rule", ".a,\n.b > i {\n  color: red;\n  margin: 0 auto;\n}\n", ".a,.b>i{color:red;margin:0 auto}"},
		{"commas", ".a {\n  top: min(1px, 2em);\n  content: \"b, c\";\n}\n", `.a{top:min(1px,2em);content:"b, c"}`},
		{"comments", "/* one\n   two */\n.a {\n  top: 0; /* three */\n}\n", ".a{top:0}"},
		{"a selector in two lines", ".a\n  :hover {\n  top: 0;\n}\n", ".a :hover{top:0}"},
		{"a value in two lines", ".a {\n  content:\n    \"b: c\";\n}\n", `.a{content: "b: c"}`},
		{"an empty value", ":root {\n  --dark: ;\n  top: 0;\n}\n", ":root{--dark: ;top:0}"},
		{"a comment's opening in a string", ".a {\n  content: \"/* b\";\n}\n", `.a{content:"/* b"}`},
		{"a rule's end in a string", ".a {\n  content: ';}';\n}\n", `.a{content:';}'}`},
		{"a string in a selector", "[a=\"b > c\"] > i {\n  top: 0;\n}\n", `[a="b > c"]>i{top:0}`},
		{"an escaped quote", ".a {\n  content: \"\\\" /* b */\";\n}\n", `.a{content:"\" /* b */"}`},
		{"a quote in a comment", "/* a node's box */\n.a {\n  top: 0; /* it's */\n}\n", ".a{top:0}"},
	} {
		if got := stripSheet(c.sheet); got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}
