package web

import (
	"context"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"interleave/engine/address"
	"interleave/engine/ask"
	"interleave/engine/explore"
	"interleave/web/internal/results"
	"interleave/web/internal/stepview"
)

// promptly is how long a reader waits for a page with an answer. After it the page says that
// the search goes on.
const promptly = time.Second

// ask leads to a shortest run to what a form asks for, or else to the same state with the
// question beside it. Fields called also have conditions that were chosen from a list. The run
// keeps its first events up to step from, a number; without it the search begins at the start.
func (s *site) ask(ctx context.Context, a address.Address, from string, form url.Values) address.Address {
	step, err := strconv.Atoi(from)
	if err != nil || step < 0 {
		step = 0
	}
	a = a.Asking(strings.Join(strings.Fields(form.Get("ask")+" "+strings.Join(form["also"], " ")), " "), step)
	if len(a.Question) > address.MaxQuestion {
		a.Question = strings.ToValidUTF8(a.Question[:address.MaxQuestion], "")
	}
	if a.Question == "" || a.Compares() || a.Play.Name != "" {
		return a
	}
	u := s.replay(a)
	b, err := u.Question()
	if err != nil {
		return a
	}
	a = a.Asking(b.Question.String(), a.AskFrom)
	if !a.Scenario.Origin.CanBranch() {
		if n := b.Step(u.Trace(), 0); n >= 0 {
			return a.At(n)
		}
		return a
	}
	ctx, cancel := context.WithTimeout(ctx, promptly)
	defer cancel()
	r, ok := s.searches.Wait(ctx, s.question(a, b))
	if !ok || len(r.Answers) == 0 || !r.Answers[0].Found() {
		return a
	}
	way := slices.Concat(a.Schedule[:a.AskFrom], r.Answers[0].Schedule)
	return a.Onto(way, len(way))
}

// question names the search for the answer to the question of an address.
func (s *site) question(a address.Address, b *ask.Bound) results.Key {
	k := results.Question(a.Setup, b)
	if a.AskFrom > 0 {
		k.From = s.replays.Of(a.Setup, a.Schedule[:a.AskFrom]).Steps[a.AskFrom].State
	}
	return k
}

// knownAnswer returns a function that finds the answer to the question of an address.
func (s *site) knownAnswer(a address.Address) func(b *ask.Bound, start bool) stepview.Looked {
	return func(b *ask.Bound, start bool) stepview.Looked {
		k := s.question(a, b)
		if start && !s.searches.Start(k) {
			return stepview.Looked{Full: true}
		}
		now := s.searches.Ask(k)
		return stepview.Looked{Result: now.Result, Known: now.Stage == results.Done && now.Result.Ended != explore.Cancelled, States: now.Progress.States}
	}
}
