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
	} {
		if got := stripSheet(c.sheet); got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

func TestSqueezeScript(t *testing.T) {
	for _, c := range []struct{ name, script, want string }{
		{"statements", "const a = f(b, c);\nif (a) {\ng();\n}\n", "const a=f(b,c);if(a){g();}"},
		{"an expression in two lines", "a = b &&\nc;\n", "a=b&&c;"},
		{"a chain of calls", "a()\n.b();\n", "a().b();"},
		{"signs", "a = b - -c;\n", "a=b- -c;"},
		{"arithmetic", "a = b + c * d++ + e;\n", "a=b+c*d++ +e;"},
		{"a string", `f("a, \" = b", c);`, `f("a, \" = b",c);`},
		{"a pattern", "f(a, /b, c/);\n", "f(a,/b, c/);"},
		{"a template", "f(a, `b, ${c}`);\n", "f(a,`b, ${c}`);"},
		{"a comment", "f(a); // says \"b\",\ng();\n", "f(a);// says \"b\",\ng();"},
	} {
		if got := squeezeScript(c.script); got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}
