package store

import (
	"errors"
	"log/slog"
)

// The engine of a static site stores nothing, so it does not link the client of NATS.

// ErrNoSpace is never returned in a browser.
var ErrNoSpace = errors.New("NATS has too little space")

// Connect fails in a browser.
func Connect(string, *slog.Logger) (*Store, error) { return nil, errors.ErrUnsupported }

// CheckShared fails in a browser.
func (s *Store) CheckShared() (Report, error) { return Report{}, errors.ErrUnsupported }
