package room

import (
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/hex"
	"regexp"
	"strings"
	"time"

	"interleave/store"
)

// The letters of a code: none is taken for another, or for a digit.
const letters = "abcdefghjkmnprstvwxyz"

const codeLength = 8

var code = regexp.MustCompile(`^[` + letters + `]{8}$`)

// Code is the code of a room that somebody has typed, or pasted with its address; ok is
// false when there is none.
func Code(text string) (_ string, ok bool) {
	text = strings.ToLower(strings.Trim(text, " /\t\r\n"))
	if _, after, found := strings.Cut(text, "/room/"); found {
		text = after
	}
	return text, code.MatchString(text)
}

// newCode returns a random code.
func newCode() (text string) {
	for len(text) < codeLength {
		text += strings.Map(func(r rune) rune {
			if strings.ContainsRune(letters, r) {
				return r
			}
			return -1
		}, strings.ToLower(rand.Text()))
	}
	return text[:codeLength]
}

// Presents reports whether a secret is that of a room's presenter.
func Presents(r store.Room, secret string) bool { return matches(r.Secret, secret) }

// matches compares a hash with a secret; nobody learns from the time how much is right.
func matches(hash, secret string) bool {
	return subtle.ConstantTimeCompare([]byte(hash), []byte(hashed(secret))) == 1
}

func hashed(secret string) string {
	sum := sha256.Sum256([]byte(secret))
	return hex.EncodeToString(sum[:])
}

// nonceLength is that of rand.Text.
const nonceLength = 26

// NewVoter returns a text that tells a follower of a room from others. Only this room can have
// given it: behind a random part it has a code that needs what the store alone has.
func NewVoter(r store.Room) string {
	nonce := rand.Text()
	return nonce + vouch(r, nonce)
}

// WasIn reports whether a visitor has been in a room before: with the secret of its
// presenter, or as a follower since the room was last handed over.
func WasIn(r store.Room, secret, voter string) bool {
	return Presents(r, secret) ||
		len(voter) > nonceLength && hmac.Equal([]byte(voter[nonceLength:]), []byte(vouch(r, voter[:nonceLength])))
}

func vouch(r store.Room, nonce string) string {
	h := hmac.New(sha256.New, []byte(r.Secret))
	h.Write([]byte(nonce))
	return hex.EncodeToString(h.Sum(nil)[:16])
}

// Offer lets somebody take a room over, once and soon, with the token that it gives. An
// offer before it holds no longer.
func (rs *Rooms) Offer(text, secret string) (token string, err error) {
	err = rs.in(text, func(r *room) error {
		if !matches(r.now.Secret, secret) {
			return ErrRefused
		}
		token = rand.Text()
		now := r.now
		now.Offer, now.OfferEnds = hashed(token), time.Now().Add(handover)
		return r.become(now)
	})
	return token, err
}

// Take makes whoever has the token the presenter, with a new secret. The old one ends.
func (rs *Rooms) Take(text, token string) (secret string, err error) {
	err = rs.in(text, func(r *room) error {
		if !matches(r.now.Offer, token) || !time.Now().Before(r.now.OfferEnds) {
			return ErrRefused
		}
		now := r.now
		secret = rand.Text()
		now.Secret, now.Offer, now.OfferEnds = hashed(secret), "", time.Time{}
		before := r.now
		if err := r.become(now); err != nil {
			return err
		}
		if !r.rooms.store.Shared() { // a crash must not take this back
			if err := r.save(); err != nil {
				r.is(before)
				return err
			}
		}
		r.taken()
		return nil
	})
	return secret, err
}

// taken tells who has presented that somebody else does.
func (r *room) taken() {
	b := encode(said{Taken: true}, Page{})
	for s, presents := range r.seats {
		if presents && !matches(r.now.Secret, s.who.Secret) {
			r.seats[s] = false
			s.Tallies.Put(b)
		}
	}
}
