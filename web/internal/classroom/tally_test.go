package classroom_test

import (
	"slices"
	"strings"
	"testing"

	"interleave/web/internal/classroom"
)

// Each student has one vote on the current step, and keeps it after a reload. Only the presenter is sent the
// counts.
func TestVotes(t *testing.T) {
	inClass(t, func(t *testing.T, c *class) {
		want := func(students int, votes ...int) {
			t.Helper()
			got := c.tally().Room
			if got.Followers != students || !slices.Equal(got.Votes, votes) {
				t.Fatalf("the presenter hears %+v; want %d students, votes %v", got, students, votes)
			}
		}
		a := c.join(classroom.Visitor{Voter: "a", Seen: 1})
		b := c.join(classroom.Visitor{Voter: "b", Seen: 1})
		want(2)
		a.Vote(1, 3)
		b.Vote(1, 1)
		want(2, 1, 0, 1)
		a.Leave()
		a = c.join(classroom.Visitor{Voter: "a", Seen: 1})
		if got := hear(t, a.Tallies).Room.Mine; got != 3 {
			t.Errorf("after a reload the student has chosen %d, not 3", got)
		}
		a.Vote(1, 1)
		want(2, 2)
		b.Vote(1, 0)
		want(2, 1)
		c.join(classroom.Visitor{Seen: 1}).Vote(1, 1) // without a cookie
		a.Vote(1, classroom.MaxChoices+1)
		a.Vote(1, -1)
		c.presenter.Vote(1, 1)
		want(3, 1)
		c.presenter.Step(1, "/s/1")
		a.Vote(1, 2) // for what is not shown any more
		want(3)
		if got := hear(t, b.Tallies); got.Room.Followers != 0 {
			t.Errorf("a student hears %+v, want no count of students", got)
		}
	})
}

// The votes on a question stay while its answer is shown, and a student who reloads is told their own vote.
// The next chapter begins without votes.
func TestVotesSurviveAnswer(t *testing.T) {
	const question, answer = "/s/x/walk/a", "/s/x/walk/a?answer=shown"
	inClass(t, func(t *testing.T, c *class) {
		want := func(revision int, before ...int) {
			t.Helper()
			if got := c.tally().Room; got.Revision != revision || !slices.Equal(got.Before, before) || len(got.Votes) > 0 {
				t.Errorf("the presenter hears %+v; want revision %d, votes before %v", got, revision, before)
			}
		}
		c.presenter.Step(1, question)
		a := c.join(classroom.Visitor{Voter: "a", Seen: 2})
		b := c.join(classroom.Visitor{Voter: "b", Seen: 2})
		a.Vote(2, 2)
		b.Vote(2, 1)
		c.presenter.Step(2, answer)
		want(3, 1, 1)
		c.presenter.Step(3, question+"?answer=5653") // another way to show it
		want(4, 1, 1)
		a.Leave()
		a = c.join(classroom.Visitor{Voter: "a", Seen: 4})
		if got := hear(t, a.Tallies).Room; got.Was != 2 || got.Mine != 0 {
			t.Errorf("after a reload the student hears %+v, not that it was 2", got)
		}
		late := c.join(classroom.Visitor{Voter: "late", Seen: 4})
		late.Recall(4, 1)
		a.Recall(4, 3) // the server knows better
		want(4, 2, 1)
		c.presenter.Step(4, question)
		if got := c.tally().Room; !slices.Equal(got.Votes, []int{2, 1}) || len(got.Before) > 0 {
			t.Errorf("back at the question the presenter hears %+v; want its votes [2 1]", got)
		}
		c.presenter.Step(5, "/s/x/walk/b?answer=shown")
		a.Recall(5, 0)
		want(6)
	})
}

// TestVotesAwaitTheTeacher leaves a question for other pages, on which the student votes too, and returns.
func TestVotesAwaitTheTeacher(t *testing.T) {
	const question = "/s/x/walk/a"
	var chapters []string
	for i := range classroom.MaxChapterBallots {
		chapters = append(chapters, question+strings.Repeat("b", i+1))
	}
	for name, trip := range map[string]struct {
		over      []string
		back      string
		mine, was int
	}{
		"strips":            {[]string{"/s/x?k=1&i=2"}, question, 2, 0},
		"its own steps":     {[]string{question + "?k=1"}, question, 2, 0},
		"by a shared link":  {nil, question + "?d=1234", 2, 0},
		"asked again":       {nil, question, 0, 0},
		"to the answer":     {chapters[:1], question + "?answer=shown", 0, 2},
		"many chapters":     {chapters[1:], question, 2, 0},
		"too many chapters": {chapters, question, 0, 0},
	} {
		inClass(t, func(t *testing.T, c *class) {
			student := c.join(classroom.Visitor{Voter: "a", Seen: 1})
			c.presenter.Step(1, question)
			student.Vote(2, 2)
			for i, address := range trip.over {
				c.presenter.Step(2+i, address)
				student.Vote(3+i, 1)
			}
			c.presenter.Step(2+len(trip.over), trip.back)
			if got := c.tally().Room; len(got.Votes) != trip.mine || len(got.Before) != trip.was {
				t.Errorf("%s: the teacher hears %+v, want %d counts in Votes and %d in Before", name, got, trip.mine, trip.was)
			}
			if got := hear(t, student.Tallies).Room; got.Mine != trip.mine || got.Was != trip.was {
				t.Errorf("%s: the student hears %+v, want Mine = %d and Was = %d", name, got, trip.mine, trip.was)
			}
		})
	}
}

func TestSolvedChallengeOutlastsADetour(t *testing.T) {
	const challenge = "/s/x/challenge/a"
	inClass(t, func(t *testing.T, c *class) {
		student := c.join(classroom.Visitor{Voter: "a", Seen: 1})
		c.presenter.Step(1, challenge)
		student.Vote(2, 1)
		c.presenter.Step(2, "/s/x/walk/summary")
		c.presenter.Step(3, challenge)
		if got := c.tally().Room; !slices.Equal(got.Votes, []int{1}) {
			t.Errorf("the teacher hears %+v; want one student who is done", got)
		}
	})
}

// TestVotesOutlastOnlyTheirReveal opens a vote on a step, and ends it in three ways.
func TestVotesOutlastOnlyTheirReveal(t *testing.T) {
	const step = "/s/x?k=1"
	for next, want := range map[string]int{step: 1, "/s/x?k=2": 0, classroom.VoteOn("/s/x?k=2"): 0} {
		inClass(t, func(t *testing.T, c *class) {
			student := c.join(classroom.Visitor{Voter: "a", Seen: 1})
			c.presenter.Step(1, classroom.VoteOn(step))
			student.Vote(2, 1)
			c.presenter.Step(2, next)
			if got := c.tally().Room; len(got.Before) != want || len(got.Votes) > 0 {
				t.Errorf("at %s the teacher hears %+v, want %d counts in Before and no Votes", next, got, want)
			}
		})
	}
}

func TestTabsCountAsOneStudent(t *testing.T) {
	inClass(t, func(t *testing.T, c *class) {
		for range 3 {
			c.join(classroom.Visitor{Voter: "a", Seen: 1}).Vote(1, 1)
		}
		c.join(classroom.Visitor{Voter: "b", Seen: 1}).Leave()
		if got := c.tally().Room; got.Followers != 1 || !slices.Equal(got.Votes, []int{1}) {
			t.Errorf("the presenter hears %+v; want 1 student with 1 vote", got)
		}
	})
}

// TestEachCellHasItsVotes votes on two cells of an experiment, and then tries the first.
func TestEachCellHasItsVotes(t *testing.T) {
	const chapter = "/s/x/walk/a"
	inClass(t, func(t *testing.T, c *class) {
		student := c.join(classroom.Visitor{Voter: "a", Seen: 1})
		c.presenter.Step(1, chapter+"?guess=early")
		student.Vote(2, 1)
		c.presenter.Step(2, chapter+"?guess=late")
		if got := c.tally().Room.Votes; len(got) > 0 {
			t.Errorf("the second cell begins with the votes %v, want none", got)
		}
		student.Vote(3, 2)
		c.presenter.Step(3, chapter+"?guess=early&answer=early&seen=late")
		if got := c.tally().Room.Before; !slices.Equal(got, []int{1}) {
			t.Errorf("the first cell had the votes %v, want [1]", got)
		}
		c.presenter.Step(4, chapter+"?answer=early")
		if got := c.tally().Room.Before; len(got) > 0 {
			t.Errorf("the votes %v on one cell count as marks, want none", got)
		}
		c.presenter.Step(5, chapter+"?answer=early")
		c.presenter.Step(6, chapter+"?guess=late")
		if got := c.tally().Room.Votes; len(got) > 0 {
			t.Errorf("a new round begins with the votes %v, want none", got)
		}
	})
}

// Every student hears the result of a vote once it is revealed, even one who has not voted or who joins later.
func TestStudentsHearTheResult(t *testing.T) {
	const step = "/s/x?k=1"
	inClass(t, func(t *testing.T, c *class) {
		wantResult := func(who string, s *classroom.Seat, isRevealed bool, votes ...int) {
			t.Helper()
			c.tally()
			got := hear(t, s.Tallies).Room
			if got.Revealed != isRevealed {
				t.Errorf("%s hears revealed = %t, want %t", who, got.Revealed, isRevealed)
			}
			if !slices.Equal(got.Before, votes) {
				t.Errorf("%s hears the result %v, want %v", who, got.Before, votes)
			}
		}
		voter := c.join(classroom.Visitor{Voter: "a", Seen: 1})
		silent := c.join(classroom.Visitor{Voter: "b", Seen: 1})
		c.presenter.Step(1, classroom.VoteOn(step))
		voter.Vote(2, 2)
		wantResult("a follower in an open vote", silent, false)

		c.presenter.Step(2, step)
		wantResult("the voter", voter, true, 0, 1)
		wantResult("a follower without a vote", silent, true, 0, 1)
		late := c.join(classroom.Visitor{Voter: "c", Seen: 3})
		wantResult("a late follower", late, true, 0, 1)
		wantResult("a follower who knows the result", silent, false)

		c.presenter.Step(3, classroom.VoteOn(step))
		wantResult("a follower in the next vote", silent, false)
		c.presenter.Step(4, step)
		wantResult("a follower after a vote without votes", silent, true)
		c.presenter.Step(5, "/s/x?k=2")
		wantResult("a follower at the next step", silent, false)
	})
}

// The total of a vote is the students who are present, and those who have voted and left.
func TestVotersWhoLeaveStayInTheTotal(t *testing.T) {
	inClass(t, func(t *testing.T, c *class) {
		c.join(classroom.Visitor{Voter: "stays", Seen: 1})
		for voter, place := range map[string]int{"votes": 1, "withdraws": 0} {
			s := c.join(classroom.Visitor{Voter: voter, Seen: 1})
			s.Vote(1, 2)
			s.Vote(1, place)
			s.Leave()
		}
		if got := c.tally().Room; got.Followers != 1 || got.Absent != 1 {
			t.Errorf("the presenter hears %+v, want 1 student and 1 absent voter", got)
		}
	})
}

// A page that comes back sends its last vote again. If the class has moved on without that vote, the page hears so.
func TestLostVoteIsReported(t *testing.T) {
	inClass(t, func(t *testing.T, c *class) {
		c.presenter.Step(1, "/s/x/walk/a")
		c.join(classroom.Visitor{Voter: "counted", Seen: 2}).Vote(2, 1)
		c.presenter.Step(2, "/s/x/walk/a?answer=shown")
		for voter, want := range map[string]bool{"counted": false, "lost": true} {
			s := c.join(classroom.Visitor{Voter: voter, Seen: 3})
			s.Vote(2, 1)
			if got := hear(t, s.Tallies).Room.Lost; got != want {
				t.Errorf("whether the vote %q is lost is %v, want %v", voter, got, want)
			}
		}
	})
}
