package fetch

import (
	"errors"
	"fmt"
	"io"
	"sync"
	"time"

	"github.com/emersion/go-imap/v2"
	"github.com/emersion/go-imap/v2/imapclient"

	"parley/integration/mail/receive"
)

// errUnavailable is the reason for holding a message that the server lists and does not return. Microsoft 365 does so for minutes or days.
var errUnavailable = errors.New("the server lists it, but does not return it")

// maxBreaks is how many connections may fail while one message is read before it is held.
const maxBreaks = 3

// message is what the server has returned for one UID.
type message struct {
	raw     []byte
	arrived time.Time
}

// download collects the FETCH responses for the message that is being read. The client library gives a command only the first response with
// its UID, which may be an unsolicited one with flags. It reports the real answer as unsolicited then, as it does with one whose UID follows
// the body.
type download struct {
	bodies sync.WaitGroup // responses whose body is being read
	mu     sync.Mutex
	uid    imap.UID
	message
}

// add reads a response.
func (d *download) add(response *imapclient.FetchMessageData) {
	var uid imap.UID
	var got message
	for item := response.Next(); item != nil; item = response.Next() {
		switch item := item.(type) {
		case imapclient.FetchItemDataUID:
			uid = item.UID
		case imapclient.FetchItemDataInternalDate:
			got.arrived = item.Time
		case imapclient.FetchItemDataBodySection:
			if item.Literal == nil {
				continue
			}
			d.bodies.Add(1) // the command cannot end before the body is read, so this precedes the Wait in end
			defer d.bodies.Done()
			got.raw, _ = io.ReadAll(io.LimitReader(item.Literal, receive.MaxSize+1)) // after an error, the command fails
		}
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	if uid != 0 && uid != d.uid {
		return
	}
	if len(got.raw) > 0 {
		d.raw = got.raw
	}
	if !got.arrived.IsZero() {
		d.arrived = got.arrived
	}
}

// swap returns what was collected, and begins to collect for another UID.
func (d *download) swap(uid imap.UID) message {
	d.mu.Lock()
	defer d.mu.Unlock()
	m := d.message
	d.uid, d.message = uid, message{}
	return m
}

// end returns the message after its command has ended.
func (d *download) end() message {
	d.bodies.Wait()
	return d.swap(0)
}

// fetch reads a message. It returns nil if somebody has deleted it.
//
// Errors: errUnavailable, and those of the connection.
func (s *session) fetch(uid imap.UID) (*message, error) {
	why := fmt.Errorf("%w: the connection fails while it is read", errUnavailable)
	if s.breaks[uid] < maxBreaks {
		s.download.swap(uid)
		err := s.within(messageIn, func() error {
			section := &imap.FetchItemBodySection{Peek: true, Partial: &imap.SectionPartial{Size: receive.MaxSize + 1}}
			command := s.client.Fetch(imap.UIDSetNum(uid), &imap.FetchOptions{UID: true, InternalDate: true, BodySection: []*imap.FetchItemBodySection{section}})
			for response := command.Next(); response != nil; response = command.Next() {
				s.download.add(response)
			}
			return command.Close()
		})
		if err != nil && !refusal(err) {
			s.breaks[uid]++
			return nil, fmt.Errorf("read message %d: %w", uid, err)
		}
		delete(s.breaks, uid)
		switch m := s.download.end(); {
		case err != nil:
			why = fmt.Errorf("%w: %w", errUnavailable, err)
		case m.raw == nil:
			why = errUnavailable
		default:
			return &m, nil
		}
	}
	listed, err := s.list(imap.UIDSetNum(uid))
	if err != nil || len(listed) == 0 {
		return nil, err
	}
	return nil, why
}

// refusal reports whether the server has answered a command with NO or BAD. The connection can still be used.
func refusal(err error) bool {
	var said *imap.Error
	return errors.As(err, &said) && said.Type != imap.StatusResponseTypeBye
}

// list returns the messages of a set that exist, except those that somebody has marked as deleted.
func (s *session) list(set imap.UIDSet) ([]imap.UID, error) {
	return s.search(&imap.SearchCriteria{UID: []imap.UIDSet{set}, NotFlag: []imap.Flag{imap.FlagDeleted}})
}

// search returns UIDs in ascending order.
func (s *session) search(c *imap.SearchCriteria) (uids []imap.UID, err error) {
	err = s.within(s.Patience, func() error {
		found, err := s.client.UIDSearch(c, nil).Wait()
		if err != nil {
			return fmt.Errorf("look for messages: %w", err)
		}
		uids = found.AllUIDs()
		return nil
	})
	return uids, err
}
