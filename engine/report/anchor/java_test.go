package anchor

import (
	"slices"
	"strings"
	"testing"
)

// source has what makes a Java file hard to read by brackets alone.
const source = `
package a.b; // a } brace
import static a.b.C.*;
/* class Hidden { void no() {} } */
@Kind(value = {"x", "}"}, of = Outer.class)
public final class Outer<T extends Comparable<? super T>> extends Base<Map<String, List<T>>> implements I, J {
  private static final String BRACES = "}{ \" /* no comment */ // none";
  private final Map<String, List<int[]>> byName = new HashMap<>(), other = new TreeMap<>();
  private char quote = '\'', open = '{';
  int[] counts = {1, 2, 3}, more;
  private final Runnable task = () -> { if (true) { run(); } };
  private final Runnable anonymous = new Runnable() {
    @Override public void run() { hidden(); }
    void hidden() { }
  };
  static { System.out.println("}"); }
  { counts[0] = '}'; }

  Outer() { this(null); }
  @Deprecated protected <X extends Exception> Outer(final X x) throws X { super(); }

  /** Javadoc with { and void documented() {}. */
  public void one(int a) { String s = """
      text } with "quotes" and \""" { inside
      """; }
  public void one(final @Nullable String a, byte[]... b) { one(1); }
  void one(List<Map<String, Integer>> all, int n[]) { }
  public static synchronized <K, V extends Comparable<V>> Map<K, V> generic(Function<? super K, V> f) {
    class Local { void inLocal() { } }
    return f.apply(k -> { switch (k) { case 1: return () -> { }; default: return null; } });
  }
  abstract int[] noBody() throws IOException;
  boolean less(int a, int b) { return a < b && b > a; }

  enum Colour implements K {
    @Old RED(1) { @Override int value() { return 1; } },
    GREEN(f(2, "}")),
    BLUE;
    private final int n;
    Colour(int n) { this.n = n; }
    int value() { return n; }
  }
  enum Empty { }
  interface Shape { default int area() { return 0; } int sides(); }
  @interface Mark { String value() default "}"; int[] of() default {}; }
  record Point<P>(P x, @Nullable P y) { Point { check(x); } static int zero() { return 0; } }
  record Pair(int a, int b) implements I { int record() { return a; } }
  static class Inner { class Deep { void deep() { } } }
  int classify(Object record, int enumeration) { return record.getClass().hashCode(); }
}
class Second { void second() { } }
`

// The parser finds every declaration in a Java source, with its qualified name and parameter types.
func TestDeclared(t *testing.T) {
	var got []string
	for _, m := range parseDeclarations(source) {
		name := m.qualifiedName()
		if m.types != nil {
			name += "(" + strings.Join(m.types, ",") + ")"
		}
		if m.tokens[m.at].text != m.name {
			t.Errorf("%s: its name is said to be %q, want %q", name, m.tokens[m.at].text, m.name)
		}
		got = append(got, name)
	}
	want := strings.Fields(`Outer
		Outer.BRACES Outer.byName Outer.other Outer.quote Outer.open Outer.counts Outer.more Outer.task Outer.anonymous
		Outer.Outer() Outer.Outer(X) Outer.one(int) Outer.one(String,byte[]...) Outer.one(List,int[]) Outer.generic(Function)
		Outer.noBody() Outer.less(int,int)
		Outer.Colour Outer.Colour.RED.value() Outer.Colour.n Outer.Colour.Colour(int) Outer.Colour.value()
		Outer.Empty Outer.Shape Outer.Shape.area() Outer.Shape.sides() Outer.Mark Outer.Mark.value() Outer.Mark.of()
		Outer.Point Outer.Point.Point Outer.Point.zero() Outer.Pair Outer.Pair.record()
		Outer.Inner Outer.Inner.Deep Outer.Inner.Deep.deep() Outer.classify(Object,int)
		Second Second.second()`)
	if !slices.Equal(got, want) {
		t.Errorf("declared\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
}

// hashOf is the hash of the units with a name in a source.
func hashOf(t *testing.T, source, name string) string {
	t.Helper()
	for _, u := range groupOverloads("", parseDeclarations(source)) {
		if u.qualifiedName() == name {
			return u.hash()
		}
	}
	t.Fatalf("%s is not declared in %s", name, source)
	return ""
}

// A method's hash depends on its signature, body and overloads, but not on comments, white space, annotations
// or other members. A type's hash ignores its body.
func TestHash(t *testing.T) {
	const plain = `class A { int f(int a) { return a + 1; } }`
	for _, c := range []struct {
		name, source string
		same         bool
	}{
		{name: "comments and white space", source: "class A {\n /* } */ int\tf ( int a ) { // {\n return a+1 ; } }", same: true},
		{name: "an annotation before it", source: `class A { @Override @Kind({"}"}) int f(int a) { return a + 1; } }`, same: true},
		{
			name:   "what is around it",
			source: `class A extends B { int g() { return 0; } int f(int a) { return a + 1; } int h; }`,
			same:   true,
		},
		{name: "the body", source: `class A { int f(int a) { return a + 2; } }`, same: false},
		{name: "a type", source: `class A { long f(int a) { return a + 1; } }`, same: false},
		{name: "a modifier", source: `class A { static int f(int a) { return a + 1; } }`, same: false},
		{name: "another overload", source: `class A { int f(int a) { return a + 1; } int f() { return 0; } }`, same: false},
		{name: "two words become one", source: `class A { int f(int a) { returna + 1; } }`, same: false},
	} {
		if same := hashOf(t, plain, "A.f") == hashOf(t, c.source, "A.f"); same != c.same {
			t.Errorf("%s: the hash is unchanged: %v, want %v", c.name, same, c.same)
		}
	}
	if hashOf(t, `class A { String f() { return "a b"; } }`, "A.f") == hashOf(t, `class A { String f() { return "ab"; } }`, "A.f") {
		t.Error("a space in a string does not count")
	}
	if hashOf(t, `class A { String f() { return "// a"; } }`, "A.f") == hashOf(t, `class A { String f() { return "// b"; } }`, "A.f") {
		t.Error("what reads like a comment in a string does not count")
	}
	if hashOf(t, `class A extends B { int x; }`, "A") != hashOf(t, `class A extends B { int y() { return 1; } }`, "A") {
		t.Error("the body of a type counts for the type")
	}
}

// The parser neither panics nor hangs on a source that is cut off at any byte.
func TestCutSource(t *testing.T) {
	for n := range len(source) {
		for _, m := range parseDeclarations(source[:n]) {
			m.logStatements()
		}
	}
}

func TestLogged(t *testing.T) {
	const logs = `class A {
  void f(int n, Exception e) {
    LOG.info("plain");
    log.warn("joined " + n + " with " + "{} and {}", n, g(1, 2));
    LOGGER.error(String.format("%s of %-5d is %.2f", n, n, n), e);
    SOME_LOG.debug(() -> "supplied");
    LOG.isDebugEnabled();
    catalog.info("no logger");
    getLogger().info("from a subclass {}", n);
    String msg = "given " + n;
    if (n > 0) { msg = "given otherwise"; }
    LOG.trace(msg, e);
    LOG.error("quote \" and \\ and \n end");
    LOG.info('c' + "har");
    ExitUtils.terminate(1, "last words " + n, e, LOG);
    StringBuilder text = new StringBuilder("built ").append(n).append(", ");
    text.append("more: ");
    all.forEach(x -> text.append(x).append('(').append(x.a()).append(")"));
    LOG.info(text.toString());
    LOG.info(text.substring(0, text.length() - 2));
    other.run(() -> LOG.warn("within {}", n));
  }
}`
	var got []string
	for _, m := range parseDeclarations(logs) {
		for _, s := range m.logStatements() {
			got = append(got, s.level+" "+s.words)
		}
	}
	want := []string{
		"INFO plain",
		"WARN joined {} with {} and {}",
		"ERROR {} of {} is {}",
		"DEBUG {}",
		"INFO from a subclass {}",
		"TRACE given {}",
		"TRACE given otherwise",
		"ERROR quote \" and \\ and \n end",
		"INFO char",
		"ERROR Terminating with exit status {}: last words {}",
		"INFO built {}, more: {}({})",
		"INFO built {}, more: {}({})",
		"WARN within {}",
	}
	if !slices.Equal(got, want) {
		t.Errorf("logged\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
}

func TestFits(t *testing.T) {
	for _, c := range []struct {
		words, text string
		want        bool
	}{
		{"Deleted bucket:{} in volume:{}", "Deleted bucket:b in volume:v", true},
		{"Deleted bucket:{} in volume:{}", "Deleted bucket:b in volume", false},
		{"Deleted bucket:{} in volume:{}", "The deleted bucket:b in volume:v", false},
		{"plain", "plain", true},
		{"plain", "plain.", false},
		{"from {}. Checkpoint: {} URL: {}", "from b. …", true},
		{"from {}. Checkpoint: {} URL: {}", "from b. Checkpoint: … URL: …", true},
		{"from {}.", "from b. More", false},
		{"from {} to {}. Time taken: {} ms", "from … to …. Time taken: … ms", true},
		{"from {} to {}. Time taken: {} ms", "from … to …. Took … ms", false},
		{"a missing block {}", "a … block 1", false},
		{"a{}", "a", true},
		{"", "", true},
		{"list: …", "list: a, b", true},
		{strings.Repeat("{}a", 40), strings.Repeat("a", 60) + "b", false},
	} {
		if got := matchesLogPattern(c.words, c.text); got != c.want {
			t.Errorf("%q fits %q: %v, want %v", c.words, c.text, got, c.want)
		}
	}
}
