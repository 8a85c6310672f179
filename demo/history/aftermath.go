package history

import (
	"time"

	"parley/engine/event"
	"parley/engine/msg/conv"
)

// mood is how a customer reacts to a resolution. All numbers are percent.
type mood struct {
	reopens     int // writes again within minutes
	writesAgain int // begins another conversation within days
	rates       int
	bad, fine   int      // of the ratings, without a wait
	comments    []string // of a bad rating
}

func (v *visit) mood() mood {
	switch {
	case v.curt:
		return mood{reopens: 15, writesAgain: 40, rates: 60, bad: 70, fine: 25, comments: curtComments}
	case v.botSolves:
		return mood{rates: 40, bad: 8, fine: 20, comments: comments[1][1:]}
	case v.subject == lateDelivery && v.carrier == lateCarrier:
		return mood{reopens: 2, writesAgain: 25, rates: 45, bad: 12, fine: 15, comments: lateComments}
	}
	return mood{reopens: 2, writesAgain: 2, rates: 40, bad: 2, fine: 7, comments: comments[1]}
}

// afterResolution plans what the customer does next. survey reports that the customer is asked for a rating.
func (v *visit) afterResolution(survey bool) {
	m := v.mood()
	v.step++
	if !v.ticket && !v.reopened && v.dice.chance(m.reopens) {
		v.after(v.dice.between(30*time.Second, 3*time.Minute), v.reopen)
		return
	}
	if survey && v.dice.chance(m.rates) {
		v.after(v.dice.between(5*time.Second, 40*time.Second), func() {
			v.send(event.Customer(v.id), &conv.Command{Body: &conv.Command_Rate{Rate: v.rating(m)}})
		})
	}
	if v.dice.chance(m.writesAgain) {
		// Whole days keep the time of the day, and so the load of each hour.
		later := time.Duration(1+v.dice.IntN(3))*day + v.dice.between(-2*time.Hour, 2*time.Hour)
		v.At(v.Now().Add(later), func() { v.arrive(v.customer, v.subject, v.carrier) })
	}
}

// reopen lets the customer write once more.
func (v *visit) reopen() {
	if !v.takesArrivals() {
		return
	}
	text := pick(v.dice, followUps)
	if v.curt {
		text = curtFollowUp
	}
	v.reopened, v.lines = true, v.fill(text, "")
	v.beginWait()
	v.send(event.Customer(v.id), post(v.nextLine()))
}

// rating is worse after a long wait in a chat.
func (v *visit) rating(m mood) *conv.Rate {
	n := v.dice.IntN(100)
	if !v.ticket {
		n -= int(v.waited / (10 * time.Second))
	}
	r, texts := &conv.Rate{Score: 3}, comments[3]
	switch {
	case n < m.bad:
		r.Score, texts = 1, m.comments
	case n < m.bad+m.fine:
		r.Score, texts = 2, comments[2]
	}
	if r.Score == 1 && v.dice.chance(70) || v.dice.chance(30) {
		r.Comment = pick(v.dice, texts)
	}
	return r
}
