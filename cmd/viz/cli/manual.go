package cli

import (
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/cobra/doc"
	"github.com/spf13/pflag"

	"interleave/cmd/viz/cli/internal/app"
	"interleave/cmd/viz/cli/internal/authorcmd"
	"interleave/cmd/viz/cli/internal/checkcmd"
	"interleave/cmd/viz/cli/internal/matchcmd"
	"interleave/cmd/viz/cli/internal/servecmd"
	"interleave/cmd/viz/cli/internal/stepcmd"
	"interleave/engine/export"
	"interleave/engine/export/runjson"
	"interleave/web"
)

// manCommand returns the command that writes manual pages. They are dated SOURCE_DATE_EPOCH if it
// is set, so that releases are reproducible.
func manCommand(p *app.Program) *cobra.Command {
	return &cobra.Command{
		Use:               "man FOLDER",
		Short:             "Write the manual pages into an existing folder",
		Args:              app.OneArgumentValidator("man needs one FOLDER, such as ~/.local/share/man/man1"),
		ValidArgsFunction: cobra.FixedCompletions(nil, cobra.ShellCompDirectiveFilterDirs),
		RunE: func(cmd *cobra.Command, args []string) error {
			root := cmd.Root()
			root.DisableAutoGenTag = true
			if err := doc.GenManTree(root, &doc.GenManHeader{Section: "1", Source: "Interleave"}, args[0]); err != nil {
				return fmt.Errorf("the manual pages are not all written: %w: name a folder that takes them", app.UnwrapOSError(err))
			}
			return nil
		},
	}
}

// buildWebManual returns the command-line reference, which the server shows.
func buildWebManual(p *app.Program) web.Manual {
	root := rootCommand(&app.Program{Scenarios: p.Scenarios, Name: p.Name}) // rootCommand(p) would reset the flags of p
	m := web.Manual{JSON: jsonKeysByCommand()}
	for _, c := range append([]*cobra.Command{root}, root.Commands()...) {
		if c.Hidden {
			m.JSON = slices.DeleteFunc(m.JSON, func(a web.Answered) bool { return a.Command == c.CommandPath() })
		} else if c.Name() != "help" {
			m.Commands = append(m.Commands, describeCommand(c)...)
		}
	}
	return m
}

// describeCommand returns the reference entries of c and its subcommands.
func describeCommand(c *cobra.Command) []web.Command {
	d := web.Command{Use: c.UseLine(), Says: c.Short}
	flags := c.NonInheritedFlags()
	if !c.HasParent() {
		d.Use = "viz [command]"
		d.Says = c.Long
		flags = c.PersistentFlags()
	}
	flags.VisitAll(func(f *pflag.Flag) {
		if f.Name == "help" || f.Hidden {
			return
		}
		value, usage := pflag.UnquoteUsage(f)
		name := "--" + f.Name
		if f.Shorthand != "" {
			name = "-" + f.Shorthand + ", " + name
		}
		d.Flags = append(d.Flags, web.Flag{Name: strings.TrimSpace(name + " " + value), Says: usage})
	})
	all := []web.Command{d}
	if c.HasParent() && c.Name() != "completion" {
		for _, sub := range c.Commands() {
			all = append(all, describeCommand(sub)...)
		}
	}
	return all
}

// jsonKeysByCommand documents the keys that each command prints with --json. The descriptions come
// from the "says" tags of the output structs.
func jsonKeysByCommand() []web.Answered {
	return []web.Answered{
		{Command: "viz step", Keys: describeJSONKeys(reflect.TypeFor[runjson.Run](), "")},
		{Command: "viz export", Keys: describeJSONKeys(reflect.TypeFor[export.Document](), "")},
		{Command: "viz check", Keys: describeJSONKeys(reflect.TypeFor[checkcmd.CheckJSON](), "")},
		{Command: "viz claims", Keys: describeJSONKeys(reflect.TypeFor[authorcmd.ClaimJSON](), "")},
		{Command: "viz match", Keys: describeJSONKeys(reflect.TypeFor[matchcmd.MatchJSON](), "")},
		{Command: "viz anchors", Keys: describeJSONKeys(reflect.TypeFor[authorcmd.AnchorJSON](), "")},
		{Command: "viz mutants", Keys: describeJSONKeys(reflect.TypeFor[authorcmd.MutantJSON](), "")},
		{Command: "viz list", Keys: describeJSONKeys(reflect.TypeFor[scenarioJSON](), "")},
		{Command: "viz link", Keys: describeJSONKeys(reflect.TypeFor[stepcmd.ShortLinkJSON](), "")},
		{Command: "viz load", Keys: describeJSONKeys(reflect.TypeFor[servecmd.LoadJSON](), "")},
		{Command: "viz store", Keys: describeJSONKeys(reflect.TypeFor[servecmd.StoreReport](), "")},
		{Command: "viz diff-model", Keys: describeJSONKeys(reflect.TypeFor[checkcmd.ChangeJSON](), "")},
		{Command: "viz version", Keys: describeJSONKeys(reflect.TypeFor[app.BuildInfo](), "")},
	}
}

// describeJSONKeys returns the JSON keys of a struct type with their descriptions. Each key begins
// with path, and nested keys look like "steps[].changes[].key".
func describeJSONKeys(object reflect.Type, path string) (all []web.Flag) {
	for f := range object.Fields() {
		name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
		if name == "-" {
			continue
		}
		t := f.Type
		name = path + name
		if t.Kind() == reflect.Slice && !t.Implements(reflect.TypeFor[json.Marshaler]()) {
			t = t.Elem()
			name += "[]"
		} else if t.Kind() == reflect.Pointer {
			t = t.Elem()
		}
		switch {
		case t.Kind() != reflect.Struct:
			all = append(all, web.Flag{Name: name, Says: f.Tag.Get("says")})
		case f.Anonymous: // an embedded struct adds no level to the path
			all = append(all, describeJSONKeys(t, path)...)
		default:
			all = append(all, describeJSONKeys(t, name+".")...)
		}
	}
	return all
}
