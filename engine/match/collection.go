package match

import (
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"strings"

	"interleave/engine"
	"interleave/engine/logs"
)

// Collection is the logs of a cluster, from files in any order.
type Collection struct {
	all    components
	reader logs.Reader
	files  map[string][]*logs.Log // by component
	names  map[string][]string
}

// Collect begins a collection for a scenario. most limits the bytes of text in a file; 0: no limit.
func Collect(s *engine.Scenario, most int64) (*Collection, error) {
	known, err := newVocabulary(s)
	if err != nil {
		return nil, err
	}
	all := componentsOf(s)
	return &Collection{all, logs.Reader{Keep: known.wants, Name: all.front, Most: most}, map[string][]*logs.Log{}, map[string][]string{}}, nil
}

// Components are those that write a log.
func (c *Collection) Components() []string {
	var all []string
	for _, one := range c.all {
		all = append(all, one.Key)
	}
	return all
}

// Add reads a file. owner is the component that is said to have written it. Without one the names in front of the
// lines count, or else the name of the file, or else what the threads and first words of the lines name.
// An empty file of a component adds nothing.
func (c *Collection) Add(name, owner string, text io.Reader) error {
	return c.AddContext(context.Background(), name, owner, text)
}

// AddContext is like [Collection.Add], but stops with the error of ctx when ctx is done.
func (c *Collection) AddContext(ctx context.Context, name, owner string, text io.Reader) error {
	if owner == "" {
		owner = c.all.file(filepath.Base(name))
	}
	reader := c.reader
	if owner == "" {
		reader.Writer = c.all.writer
	}
	parts, err := reader.ReadContext(ctx, text)
	switch {
	case ctx.Err() != nil:
		return ctx.Err()
	case errors.Is(err, logs.ErrEmpty) && owner != "":
		return nil
	case err != nil:
		return fmt.Errorf("%s is no log: %w", name, err)
	}
	found, err := c.all.split(parts, owner)
	if err != nil {
		known := c.Components()
		return fmt.Errorf("%s %w: give it as --as %s=%s; the components are %s", name, err, known[0], name, strings.Join(known, ", "))
	}
	for component, log := range found {
		c.files[component] = append(c.files[component], log)
		c.names[component] = append(c.names[component], filepath.Base(name))
	}
	return nil
}

// Logs returns the log of each component, in the order of the scenario.
func (c *Collection) Logs() []Written {
	var all []Written
	for _, component := range c.Components() {
		if files := c.files[component]; files != nil {
			all = append(all, Written{component, *logs.Join(files, c.names[component])})
		}
	}
	return all
}
