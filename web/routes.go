package web

import (
	"net/http"

	"github.com/go-chi/chi/v5"
	"github.com/go-chi/chi/v5/middleware"

	"interleave/engine"
	"interleave/web/internal/aboutview"
	"interleave/web/internal/card"
	"interleave/web/internal/checkview"
	"interleave/web/internal/helpview"
	"interleave/web/internal/homeview"
	"interleave/web/internal/linkview"
	"interleave/web/internal/matchview"
	"interleave/web/internal/openview"
	"interleave/web/internal/replays"
	"interleave/web/internal/roomview"
	"interleave/web/internal/stepview"
	"interleave/web/internal/storyview"
)

// contentSecurityPolicy lets a page load nothing from elsewhere and run no script but its own modules. No other
// site may frame a page.
const contentSecurityPolicy = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; font-src 'self'; " +
	"connect-src 'self'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'; require-trusted-types-for 'script'; trusted-types viz"

// handlers holds the handler of each package of pages.
type handlers struct {
	home    *homeview.Handler
	help    *helpview.Handler
	about   *aboutview.Handler
	checks  *checkview.Handler
	matches *matchview.Handler
	steps   *stepview.Handler
	cards   *card.Handler
	stories *storyview.Handler
	links   *linkview.Handler
	classes *roomview.Handler
	imports *openview.Handler
}

func (s *site) newHandlers() handlers {
	env, cache := s.env, replays.New()
	env.Catalog.OnEvict(func(sc *engine.Scenario) {
		cache.Forget(sc)
		s.results.Forget(sc)
	})
	steps := &stepview.Handler{Env: env, Results: s.results, Replays: cache}
	stories := storyview.NewHandler(env, cache)
	links := &linkview.Handler{Env: env, Stories: stories, Replays: cache}
	return handlers{
		home:    homeview.NewHandler(env, s.results),
		help:    newHelpHandler(env, s.Manual),
		about:   &aboutview.Handler{Env: env, Results: s.results},
		checks:  &checkview.Handler{Env: env, Results: s.results},
		matches: matchview.NewHandler(env),
		steps:   steps,
		cards:   &card.Handler{Env: env, Steps: steps},
		stories: stories,
		links:   links,
		classes: roomview.NewHandler(env, links, s.sockets),
		imports: &openview.Handler{Env: env, Links: links},
	}
}

// routes returns the router of all pages, below the base path.
func (s *site) routes() *chi.Mux {
	env := s.env
	r := chi.NewRouter()
	r.Use(s.observeRequests, env.Recover, middleware.SetHeader("Content-Security-Policy", contentSecurityPolicy), middleware.SetHeader("X-Content-Type-Options", "nosniff"),
		// With no-referrer browsers send "Origin: null" with our own forms, and over plain http
		// that origin is all there is to tell them by.
		middleware.SetHeader("Referrer-Policy", "same-origin"),
		env.RepairEncoding, middleware.GetHead, env.HoldRouteUpload)
	forms := r.With(env.RequireSameOrigin)
	r.NotFound(env.NotFound)
	r.MethodNotAllowed(env.MethodNotAllowed)
	r.Get("/", s.home.HandleHome)
	r.Get("/open", env.Handle(s.imports.HandleOpenLink))
	r.Get("/import", s.imports.HandleImportForm)
	forms.Post("/import", s.imports.HandleImport)
	r.Get("/files", s.imports.HandleServerInfo)
	forms.Post("/files", s.imports.HandleUpload)
	r.Get("/teach", s.home.HandleTeach)
	r.Get("/help", s.help.HandleHelp)
	r.Get("/healthz", s.handleHealth)
	r.Get("/readyz", s.handleReady)
	r.Get("/s/{id}", s.steps.StepPage())
	r.Get("/s/{id}/", s.steps.StepPage())
	r.Get("/s/{id}/go", env.Handle(s.steps.HandleNavigationForm))
	r.Get("/s/{id}/challenge", s.steps.ChallengesPage())
	r.Get("/s/{id}/challenge/{challenge}", s.steps.StepPage())
	r.Get("/s/{id}/challenge/{challenge}/go", env.Handle(s.steps.HandleNavigationForm))
	r.Get("/s/{id}/export", env.Handle(s.steps.HandleExport))
	r.Get("/s/{id}/embed", env.Handle(s.steps.HandleEmbed))
	if !isWebAssembly {
		r.Get("/s/{id}/picture.png", s.cards.HandlePicture)
	}
	r.Get("/s/{id}/danger", env.Handle(s.steps.HandleDistances))
	r.Get("/s/{id}/ending", env.Handle(s.steps.HandleEnding))
	r.Get("/s/{id}/shorten", s.steps.HandleShorten)
	r.Get("/s/{id}/why", s.steps.HandleWhy)
	r.Get("/s/{id}/about", s.about.AboutPage())
	r.Get("/s/{id}/walk", s.stories.WorksheetPage())
	r.Get("/s/{id}/walk/", s.stories.WorksheetPage())
	r.Get("/s/{id}/walk/*", s.stories.ChapterPage())
	r.Get("/s/{id}/notes", s.stories.NotesPage())
	r.Get("/s/{id}/primer", s.stories.WorksheetPage())
	r.Get("/s/{id}/primer/notes", s.stories.NotesPage())
	r.Get("/s/{id}/check", s.checks.CheckPage())
	forms.Post("/s/{id}/check", s.checks.HandleSearchForm)
	r.Get("/s/{id}/match", s.matches.HandleMatch)
	forms.Post("/s/{id}/match", s.matches.HandleMatch)
	forms.Post("/l", env.Handle(s.links.HandleCreate)) // only POST stores anything
	for _, path := range []string{"/l", "/l/", "/l/{code}", "/l/{code}/", "/l/{code}/made"} {
		r.Get(path, env.Handle(s.links.HandleShortLink))
	}
	forms.Post("/room", env.Handle(s.classes.HandleCreate))
	for _, path := range []string{"/room", "/room/", "/room/{code}", "/room/{code}/"} {
		r.Get(path, s.classes.WithRoom(s.classes.HandleRoom))
	}
	r.Get("/room/{code}/ws", env.Handle(s.classes.HandleSocket))
	forms.Post("/room/{code}/offer", s.classes.WithRoom(s.classes.HandleOffer))
	r.Get("/room/{code}/take", s.classes.WithRoom(s.classes.HandleTakeForm))
	forms.Post("/room/{code}/take", s.classes.WithRoom(s.classes.HandleTake))
	r.Handle("/ws", s.sockets)
	r.Handle("/static/*", http.StripPrefix("/static/", s.Assets()))
	return r
}
