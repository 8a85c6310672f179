// Package intake gives received e-mails to the conversations to which they belong.
package intake

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"log/slog"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"parley/engine/channel"
	"parley/engine/contact"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/asd"
	"parley/engine/msg/conv"
	"parley/engine/setaside"
	"parley/engine/spelling"
	"parley/gateway/protocol"
	"parley/integration/mail/receive"
	"parley/integration/mail/text"
	"parley/service"
	"parley/service/backend"
	"parley/service/channels"
)

// Options configure an Intake. All fields are required.
type Options struct {
	Service *channels.Service
	// Store stores a file of a conversation. It returns nil if no message can have the file.
	Store      func(ctx context.Context, conv id.ID, by event.Author, f receive.File) (*conv.Attachment, error)
	Now        func() time.Time
	Logger     *slog.Logger
	Registerer prometheus.Registerer
}

// Refused is the reason why a message is neither in a conversation nor set aside. It stays with the mail server.
type Refused struct {
	Reason    string
	Temporary bool // the inbox has no room for set-aside e-mail, so a later attempt may succeed
}

// Held is the reason why a message cannot be taken before an operator has repaired its conversation or customer.
type Held struct {
	Reason  string
	message *taken
}

// Error returns the reason.
func (h *Held) Error() string { return h.Reason }

// Error returns the reason.
func (r *Refused) Error() string { return r.Reason }

// Intake takes messages. It may be used by many goroutines.
type Intake struct {
	Options
	senders    senders
	received   *prometheus.CounterVec
	displaying chan struct{} // has an element for each original that is being prepared
}

// New returns an Intake, and makes it that of the service.
func New(o Options) *Intake {
	i := &Intake{Options: o, displaying: make(chan struct{}, maxTaken), received: prometheus.NewCounterVec(prometheus.CounterOpts{
		Name: "parley_mails_received_total", Help: "E-mails received, by what became of them: reply, ticket, report, test, ignored or refused.",
	}, []string{"result"})}
	o.Registerer.MustRegister(i.received)
	o.Service.Intake = i
	return i
}

// Limits of a message in a conversation (F41).
const (
	maxFiles = 10
	maxTitle = 200 // code points of a subject and of a name
)

// Take gives a message to its conversation, begins a ticket with it, or sets it aside. A message that is taken again changes nothing. checkedBy
// is the name under which the own server reports the result of its checks, or centre.CheckedByNone. If it is
// empty, only a sender for whom a failure of DMARC is reported is unconfirmed.
//
// Errors: *Refused; *Held if only this message has to wait. After any other error, the message has to be taken again.
func (i *Intake) Take(ctx context.Context, inbox id.ID, raw []byte, checkedBy string) error {
	keys := backend.ValidSecretKeys(i.Service.Backend, i.Now())
	t := i.begin(inbox, receive.WithoutSecretLinks(raw, keys...), checkedBy)
	result, err := t.take(ctx)
	for why := (*aside)(nil); errors.As(err, &why); {
		if t.accepted, err = t.setAside(ctx, why); t.accepted {
			result, err = t.deliver(ctx)
			continue
		}
		switch {
		case t.reported:
			result = "report"
		case why.harmless() && err == nil:
			result = "ignored"
		default:
			result = "refused"
		}
	}
	if held := (*Held)(nil); errors.As(err, &held) {
		held.message = t
	}
	if refused := (*Refused)(nil); err == nil || errors.As(err, &refused) && !refused.Temporary {
		i.received.WithLabelValues(result).Inc()
	}
	return err
}

func (i *Intake) begin(inbox id.ID, raw []byte, checkedBy string) *taken {
	keeps := i.Service.Backend.ClusterVersion() >= setaside.Since
	return &taken{Intake: i, inbox: inbox, raw: raw, checkedBy: checkedBy, keeps: keeps, byContent: keeps}
}

// read parses the message and finds out who has written it. It returns the reason if the message cannot be read.
func (t *taken) read() *aside {
	m, err := receive.Parse(t.raw)
	if err != nil {
		t.content = sha256.Sum256(t.raw)
		if errors.Is(err, receive.ErrNoSender) {
			return &aside{reason: asd.Reason_NO_SENDER, detail: err.Error()}
		}
		return &aside{reason: asd.Reason_UNREADABLE, detail: err.Error()}
	}
	t.identify(m)
	t.mail = t.maskMail(m)
	t.side, t.sideInBody = t.findSide(m)
	if inner, f := t.unwrap(t.inbox, m, t.checkedBy); f != nil && t.side == nil {
		t.mail, t.forward, f.comment = t.maskMail(inner), f, t.mask(f.comment)
	}
	from, direct := t.author(t.inbox, t.mail)
	if t.side != nil {
		from, direct = t.sideAuthor()
	}
	from.Address, _ = contact.NormaliseEmail(from.Address) // one that is not valid becomes empty
	from.Name = t.mask(from.Name)
	t.from = from
	if t.forward == nil && (doubtful(m, t.checkedBy) || !direct && namesServer(t.checkedBy)) {
		t.doubt = conv.DoubtForged
	}
	return nil
}

// take returns what has become of the message. Errors: *aside, and those of failure.
func (t *taken) take(ctx context.Context) (string, error) {
	if why := t.read(); why != nil {
		return "", why
	}
	m := t.mail
	if is, err := t.replyTest(ctx, t.inbox, m); is {
		return "test", err
	}
	if err := t.ignorePastedToken(ctx); err != nil {
		return "", err
	}
	if m.Kind == receive.Bounce || m.Kind == receive.Complaint {
		return "", t.report(ctx)
	}
	if _, own := text.Derive(t.Service.Backend.Derive).FromMessageIDs(m.ID); own {
		return "", &aside{reason: asd.Reason_LOOP, detail: "It was sent by parley."}
	}
	if t.side != nil && t.isOwnSideMail() {
		return "", t.reportSideLoop(ctx)
	}
	if (m.Kind == receive.AutoReply || t.acknowledgesRating()) && t.side == nil {
		return "", &aside{reason: asd.Reason_AUTOMATIC, detail: m.Reason}
	}
	if t.from.Address == "" {
		return "", &aside{reason: asd.Reason_NO_SENDER, detail: "the sender has no valid address"}
	}
	return t.deliver(ctx)
}

// deliver gives a message that was read to its conversation, or begins a ticket with it. Errors: as take.
func (t *taken) deliver(ctx context.Context) (string, error) {
	if t.side != nil {
		return t.deliverSide(ctx)
	}
	if err := t.limitRate(t.from.Address); err != nil {
		return "", err
	}
	answered, err := t.conversation(ctx)
	if err != nil {
		return "", err
	}
	quoted := answered
	if quoted == nil {
		if quoted, err = t.quotedByAuthor(ctx); err != nil {
			return "", err
		}
	}
	t.answered = id.FromBytes(quoted.GetId())
	t.side, err = t.referencedSide(ctx, answered)
	if err != nil {
		return "", err
	}
	if t.side != nil {
		return t.deliverSide(ctx)
	}
	if answered.GetErasedAt() != 0 || t.namedBy != nil { // there is no address to compare the sender with
		answered = nil
	}
	envelope := t.envelope()
	if by := envelope.EnteredBy; by != nil && answered != nil {
		hidden := t.Service.MayRead(ctx, by, answered)
		if service.Passing(hidden) != nil {
			return "", failure(hidden)
		}
		if hidden != nil { // a forward must not show that the conversation exists
			answered = nil
		}
	}
	envelope.Answered = answered
	closed, err := t.isClosed(ctx, answered)
	if err != nil {
		return "", err
	}
	if closed && t.inBlindCopy(answered) && t.forward == nil {
		t.side = &text.SideRef{Conv: id.FromBytes(answered.Id), Side: conversation.BlindCopySide}
		return t.deliverSide(ctx)
	}
	if t.doubt == "" && answered != nil && !t.joins(answered, closed) {
		t.doubt = conv.DoubtOtherSender
	}
	var refusal *protocol.Error
	t.sender, refusal = t.Service.Sender(ctx, envelope)
	if refusal != nil {
		return "", failure(refusal)
	}
	switch joins, muted := t.doubt == "" && answered != nil, t.sender.Muted; {
	case muted != nil && (!joins || closed):
		return "reply", t.once(ctx, muted)
	case joins:
		return "reply", t.once(ctx, answered)
	}
	if m := t.mail; m.Kind == receive.Bulk && !t.accepted && !t.toGroup() && !t.fromForm(t.inbox, m) {
		return "", &aside{reason: asd.Reason_LIST, detail: m.Reason}
	}
	return "ticket", t.once(ctx, nil)
}

// envelope describes the sender.
func (t *taken) envelope() channels.Envelope {
	e := channels.Envelope{
		Inbox: t.inbox, Address: t.from.Address, Unconfirmed: t.doubt == conv.DoubtForged,
		EnteredBy: t.namedBy, Key: t.startKey(),
	}
	if t.forward != nil && e.EnteredBy == nil {
		e.EnteredBy = new(service.PersonOf(t.forward.agent, t.Service.Backend.Config()))
	}
	return e
}

// once adds the message and its original to a conversation, or to a new ticket if that is nil, unless this was done before.
func (t *taken) once(ctx context.Context, to *conv.View) error {
	customer := cmp.Or(id.FromBytes(to.GetContact()), t.sender.Contact)
	t.quotesOther = t.quotesAnother(to)
	done, err := t.repeated(ctx, to, customer)
	switch {
	case done || err != nil:
		return err
	case to == nil:
		err = t.ticket(ctx)
	default:
		err = t.reply(ctx, to)
	}
	if err == nil {
		err = t.noteForwardedFiles(ctx, customer)
	}
	var why *aside
	switch reused := errors.As(err, &why) && why.cause.Code == protocol.KeyReused; {
	case reused && !t.byContent:
		t.byContent = true
		return t.once(ctx, to)
	case reused: // by another delivery of the same content, whose servers may have judged the sender differently
	case err != nil:
		return err
	}
	return t.finish(ctx)
}

// finish does what needs the conversation that has the messages. The original comes last, because it shows a
// later delivery of the same e-mail that nothing is left to do.
func (t *taken) finish(ctx context.Context) error {
	if err := t.recordQuotations(ctx); err != nil {
		return err
	}
	return t.keepOriginal(ctx)
}

// toGroup reports whether the message came by a mailing list that customers write to, such as a group of Google: the list has the address of
// the inbox, or is one of the same domain and the sender is not.
func (t *taken) toGroup() bool {
	box := t.Service.Backend.Config().Mailboxes[t.inbox]
	for _, address := range []string{box.GetSmtp().GetFrom(), box.GetImap().GetServer().GetUser()} {
		address = strings.ToLower(address)
		_, domain, ok := strings.Cut(address, "@")
		if ok && (isList(t.mail.List, address) || strings.HasSuffix(t.mail.List, "."+domain) && !strings.HasSuffix(t.from.Address, "@"+domain)) {
			return true
		}
	}
	return false
}

// fromProgram reports whether the customer is a program. Forms and groups pass on what people write.
func (t *taken) fromProgram() bool {
	m := t.mail
	return m.Kind != receive.Person && t.from.Address == spelling.Email(m.From.Address) && !t.toGroup()
}

func isList(list, address string) bool {
	return list != "" && list == strings.Replace(address, "@", ".", 1)
}

// taken is a message that is being taken.
type taken struct {
	*Intake
	inbox     id.ID
	raw       []byte
	checkedBy string
	keeps     bool // the cluster has the version that keeps originals and set-aside e-mail
	byContent bool // keys depend on the content. Before that version they do so only if the Message-ID is taken, because older nodes use it alone
	accepted  bool // it is taken although a program may have written it
	byHand    bool // a supervisor has accepted this message
	masked    bool // a part of its text was masked

	// quotesOther says that it answers another conversation than the one that gets it. No file then repeats what it
	// quotes, because an erasure of that conversation can mask only text.
	quotesOther bool

	mail    *receive.Mail   // nil if it cannot be read
	content [32]byte        // its contentKey
	from    receive.Address // normalised; the address may be empty
	doubt   string          // as in conv.Post
	sender  *channels.Sender
	forward *forward        // nil unless an agent has forwarded it
	namedBy *service.Caller // nil unless a supervisor has named its sender

	side       *text.SideRef // the side conversation to which it belongs, or nil
	sideInBody bool          // no header names that side conversation

	answered id.ID      // the conversation that it answers, or zero
	joined   id.ID      // the conversation that has it
	about    *conv.View // the conversation whose e-mail it reports on
	reported bool       // that conversation shows the report

	// posted has the keys of the messages that earlier attempts have added, by conversation. An attempt can fail after them for longer
	// than a conversation remembers keys.
	posted map[id.ID][]id.ID
}

// conversation returns the conversation that the message answers, or nil: by the address to which it went, or by the ids of the
// messages before it.
func (t *taken) conversation(ctx context.Context) (*conv.View, error) {
	if t.side != nil {
		return t.view(ctx, t.side.Conv)
	}
	for _, of := range t.tokens() {
		v, err := t.view(ctx, of)
		if v == nil || !t.leaves(v) {
			return v, err
		}
	}
	if own, err := t.continued(ctx); own != nil || err != nil || t.from.Address == "" {
		return own, err
	}
	return t.continuedInCopy(ctx)
}

// continued returns the ticket of the sender that has a message to which this one refers, or nil. The customer's record
// has the keys of the messages that began one.
func (t *taken) continued(ctx context.Context) (*conv.View, error) {
	if len(t.mail.References) == 0 || t.from.Address == "" {
		return nil, nil
	}
	lines, err := t.ticketsOfSender(ctx)
	if err != nil {
		return nil, err
	}
	for _, earlier := range t.mail.References {
		key := t.startKeyByID(t.mail.KeyOf(earlier))
		for _, l := range slices.Backward(lines) {
			if bytes.HasPrefix(l.Key, key[:sharedPrefix]) && earlier != t.mail.ID {
				return t.view(ctx, id.FromBytes(l.Conversation))
			}
		}
	}
	return t.continuedLater(ctx, lines)
}

// view returns a conversation, or nil if it does not exist: a restored backup may lack one that a record names.
func (t *taken) view(ctx context.Context, c id.ID) (*conv.View, error) {
	v, err := t.Service.Backend.View(ctx, id.Ref{Kind: id.Conversation, ID: c})
	if errors.Is(err, entity.ErrUnknownEntity) {
		return nil, nil
	}
	if err != nil {
		return nil, failure(service.Fault(err))
	}
	return v.(*conv.View), nil
}

// usableID is a Message-ID that can stand in a header of the answer.
var usableID = regexp.MustCompile(`^[!-~]{1,250}$`)

// wholeText is the name of the file with the whole text of an e-mail that is longer than a message can be.
const wholeText = "message.txt"

// limit shortens a text to what a message can have.
func (t *taken) limit(text string) string { return receive.Limit(text, t.Service.MessageLimit()) }

// post returns the message without files. Texts beyond the limits are in a file as well, so that nothing is lost.
func (t *taken) post() (*conv.Post, []receive.File) {
	p := &conv.Post{Text: t.limit(t.mail.Text), Quoted: receive.Limit(t.mail.Quoted, conversation.MaxText), Via: channel.Email.Via, Doubt: t.doubt}
	p.Automatic = t.fromProgram()
	if usableID.MatchString(t.mail.ID) {
		p.MailId = t.mail.ID
	}
	files := t.mail.Files
	quoted := t.mail.Quoted
	if t.quotesOther {
		quoted = ""
	}
	if p.Text != t.mail.Text || len(p.Quoted) < len(quoted) {
		all := receive.File{Name: wholeText, Type: "text/plain", Data: []byte(t.mail.Text + "\n\n" + quoted)}
		files = append([]receive.File{all}, files...)
	}
	return p, files
}

// maxParts is how many more messages the text of one e-mail can become.
const maxParts = 100

// rest returns the text behind the first message in further messages, for the case that the file with the whole text is refused.
func (t *taken) rest() (parts []string) {
	text := t.mail.Text[len(t.limit(t.mail.Text)):]
	for text != "" && len(parts) < maxParts {
		part := t.limit(text)
		parts, text = append(parts, part), text[min(len(part), len(text)):]
	}
	return parts
}

// reply adds the message to the conversation. If that is closed, a new one begins that follows it.
func (t *taken) reply(ctx context.Context, to *conv.View) error {
	p, files := t.post()
	t.addPeople(p, to)
	if spelling.Blank(p.Text) && len(files) == 0 {
		p.Text = t.subjectAsText()
	}
	return t.say(ctx, id.FromBytes(to.Id), id.FromBytes(to.Contact), p, files, 0)
}

// subjectAsText returns the text of a message that has none.
func (t *taken) subjectAsText() string {
	if text := t.limit(t.mail.Subject); !spelling.Blank(text) {
		return text
	}
	return "…"
}

// say sends a message with its files, in several messages if there are many. The last one names what is missing. n is the number of messages
// before it.
func (t *taken) say(ctx context.Context, to, customer id.ID, p *conv.Post, files []receive.File, n int) error {
	uploader := event.Customer(customer)
	if p.Note { // whoever has uploaded a file can read it
		uploader = event.System
	}
	return t.postParts(ctx, to, uploader, p, files, n, func(key, to id.ID, p *conv.Post) (id.ID, *protocol.Error) {
		return t.sender.Send(ctx, key, to, customer, p)
	})
}

// sendFunc adds one message to a conversation, and returns the conversation that has it.
type sendFunc func(key, to id.ID, p *conv.Post) (id.ID, *protocol.Error)

// postParts is say for any author.
func (t *taken) postParts(
	ctx context.Context, to id.ID, uploader event.Author, p *conv.Post, files []receive.File, n int, send sendFunc,
) error {
	var missing, rest []string
	if t.mail.Cut {
		missing = append(missing, "a part of the e-mail")
	}
	if t.losesQuotation() {
		missing = append(missing, "a part of what the e-mail quotes")
	}
	for {
		for len(files) > 0 && len(p.Attachments) < maxFiles {
			a, err := t.Store(ctx, to, uploader, files[0])
			if err != nil {
				return err
			}
			if a == nil {
				missing = append(missing, files[0].Name)
				if files[0].Name == wholeText {
					rest = t.rest()
				}
				t.Logger.Warn("a file of an e-mail was refused", "conv", id.Format(id.Conversation, to), "type", files[0].Type, "bytes", len(files[0].Data))
			} else {
				p.Attachments = append(p.Attachments, a)
			}
			files = files[1:]
		}
		if slices.Contains(t.posted[to], t.key(n)) {
			t.joined = to
		} else if !spelling.Blank(p.Text) || len(p.Attachments) > 0 {
			var err *protocol.Error
			if to, err = send(t.key(n), to, p); err != nil {
				return failure(err)
			}
			t.joined = to
		}
		p, n = &conv.Post{Note: p.Note, Via: p.Via, People: authorOf(p.People)}, n+1
		switch {
		case len(rest) > 0:
			p.Text, rest = rest[0], rest[1:]
		case len(files) > 0:
		case len(missing) > 0:
			p.Append(conv.Addition_SYSTEM, "", "[Left out, because it is too large or not allowed: "+strings.Join(missing, ", ")+"]", t.Service.MessageLimit())
			missing = nil
		default:
			return nil
		}
	}
}

// ticket begins a conversation. Everybody who writes by e-mail has a customer card by address.
func (t *taken) ticket(ctx context.Context) error {
	p, files := t.post()
	if !t.quotesOther {
		files = slices.Concat(files, t.mail.QuotedFiles)
	}
	t.addPeople(p, nil)
	t.sender.Language = languageOf(t.mail)
	if spelling.Blank(p.Text) {
		p.Text = t.subjectAsText()
	}
	subject := subjectOf(t.mail)
	began, err := t.sender.Ticket(ctx, t.startKey(), receive.Limit(t.from.Name, maxTitle), subject, p)
	if err != nil {
		return failure(err)
	}
	t.joined = began
	return t.say(ctx, began, t.sender.Contact, &conv.Post{Via: p.Via}, files, 1)
}

// failure converts an error of the service to *Held, *aside, or one after which the message is taken again. err may be nil.
func failure(err *protocol.Error) error {
	switch {
	case err == nil:
		return nil
	case err.Code == protocol.Internal, err.Code == protocol.Quarantined, err.Code == string(entity.CodeParked): // an operator has to repair the entity
		return &Held{Reason: err.Error()}
	case err.Row().Do == protocol.Retry, err.Code == protocol.FilesUnavailable:
		return err
	case err.Code == protocol.Banned:
		return &aside{asd.Reason_BANNED, "the sender is banned", err}
	}
	return &aside{asd.Reason_REFUSED, err.Error(), err}
}
