package session

import (
	"context"
	"errors"
	"io"
	"net"
	"slices"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"parley/gateway/frame"
	"parley/gateway/hub"
	"parley/gateway/protocol"
	"parley/internal/fifo"
)

// Queued frames are written in chunks. A socket that accepts no data of a chunk within writeWait is considered dead.
const (
	chunk     = 32 << 10
	writeWait = 10 * time.Second
	slowSpan  = 30 * time.Second // period in which a session that is behind must accept as many bytes as its buffer holds
	closeWait = 2 * time.Second  // how long data is still read from a closed session, so that its last frames arrive
)

var errClosed = errors.New("session: closed")

// item is a queued frame. Events and pushes may be discarded if the queue is too long, because they can be read from the log or
// are replaced by the next push. Answers are kept.
type item struct {
	data      []byte
	follow    *hub.Follow
	n         uint64
	push      bool
	broadcast bool // it may go to thousands of sessions at once
	begun     bool // a part of the frame was already written
	counts    int  // bytes that count towards the session's limit
}

// out writes the frames of a session. They are queued, and a flusher writes them without blocking. Only while the socket is busy,
// or while events have to be read from the log first, does a separate goroutine own the socket.
type out struct {
	conn    net.Conn
	raw     syscall.RawConn // nil if the connection does not support writes that do not block
	flusher *flusher
	limit   int // bytes that may be queued
	now     func() time.Time
	fill    func(ctx context.Context, f *hub.Follow, write func([]byte) error) error
	over    func(code int) // ends the session; called without the lock
	resend  func()         // sends discarded pushes again when the socket accepts data; called without the lock
	written atomic.Int64   // bytes that the socket has accepted from the goroutine
	m       *metrics

	mu struct {
		sync.Mutex
		wait     fifo.Queue[item]
		size     int
		behind   []*hub.Follow
		due      urgency
		writing  bool
		closing  bool // the close frame was written or is queued
		closed   bool
		peerDone bool      // the client has sent its close frame
		slow     time.Time // start of the period in which progress is measured; zero if the session is not behind
		took     int64     // bytes accepted before that period
		dropped  bool      // pushes were discarded
		discards uint32    // how many were, ever
	}
}

var itemQueues fifo.Pool[item]

// send queues a frame until the socket accepts it.
func (o *out) send(it item) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.put(it)
}

// put does the work of send. The lock must be held.
func (o *out) put(it item) {
	if o.mu.closed || o.mu.closing || len(it.data) == 0 {
		return
	}
	// A single frame may be larger than the whole buffer, for example the configuration of a large centre.
	it.counts = min(len(it.data), o.limit/4)
	o.mu.wait.Push(&itemQueues, it)
	o.mu.size += it.counts
	due := dueNow
	if it.broadcast {
		due = dueWithBroadcast
	}
	switch {
	case o.mu.writing || o.raw == nil:
		o.start()
	case o.mu.size >= min(chunk, o.limit/4): // a burst must not count as a slow reader
		o.flush()
	case o.mu.due >= due:
	case o.flusher.add(o, due):
		o.mu.due = due
	default:
		o.flush()
	}
	if o.mu.size > o.limit {
		o.discard()
	}
}

var chunkBuffers = sync.Pool{New: func() any { return new([chunk]byte) }}

// flush writes what the socket accepts of the queue without blocking, and leaves the rest to a goroutine. It does nothing while that
// goroutine owns the socket. The lock must be held.
func (o *out) flush() {
	buf := chunkBuffers.Get().(*[chunk]byte)
	defer chunkBuffers.Put(buf)
	for o.mu.wait.Len() > 0 && o.raw != nil && !o.mu.writing && !o.mu.closed {
		items := o.mu.wait.Items()
		data := items[0].data
		if len(items) > 1 && len(data) < chunk {
			size := 0
			for _, it := range items {
				size += copy(buf[size:], it.data)
			}
			data = buf[:size]
		}
		n, err := tryWrite(o.raw, data)
		o.m.bytes.Add(float64(n))
		if err != nil {
			o.fail()
			return
		}
		if o.consume(n); n < len(data) {
			o.start()
		}
	}
}

// consume removes the first n bytes from the queue. The lock must be held.
func (o *out) consume(n int) {
	for n > 0 {
		it := &o.mu.wait.Items()[0]
		if n < len(it.data) {
			it.data, it.begun = it.data[n:], true
			return
		}
		n -= len(it.data)
		o.mu.size -= it.counts
		o.mu.wait.Pop()
	}
}

// discard removes everything from the queue that can be sent again. The lock must be held.
func (o *out) discard() {
	o.m.letGo.Inc()
	if o.mu.slow.IsZero() {
		o.mu.slow, o.mu.took = o.now(), o.written.Load()
	}
	keep := o.mu.wait.Items()[:0]
	size := 0
	for _, it := range o.mu.wait.Items() {
		switch {
		case it.begun || it.follow == nil && !it.push:
			keep = append(keep, it)
			size += it.counts
		case it.follow != nil:
			if it.follow.Last >= it.n {
				it.follow.Last = it.n - 1
			}
			o.fallBehind(it.follow)
		default:
			o.mu.dropped = true
			o.mu.discards++
		}
	}
	o.mu.wait.Truncate(len(keep))
	o.mu.size = size
	if size > o.limit {
		o.fail() // only answers are left: the client sends commands without reading the answers
	}
}

// fallBehind makes a follow continue from the log. The lock must be held.
func (o *out) fallBehind(f *hub.Follow) {
	f.Live = false
	if f.Held {
		return
	}
	if slices.Contains(o.mu.behind, f) {
		return
	}
	o.mu.behind = append(o.mu.behind, f)
	o.start()
}

// volatile sends a push, unless the client does not know the conversation yet.
func (o *out) volatile(f *hub.Follow, it item) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if f != nil && f.Held {
		f.Missed = true
		return
	}
	o.put(it)
}

// free releases a held follow, and reports whether pushes were skipped while it was held.
func (o *out) free(f *hub.Follow) (missed bool) {
	o.mu.Lock()
	defer o.mu.Unlock()
	missed, f.Held, f.Missed = f.Missed, false, false
	if !f.Live && !f.Opening {
		o.fallBehind(f)
	}
	return missed
}

// event sends a live event of a follow. Each event is sent once and in order.
func (o *out) event(f *hub.Follow, n uint64, data []byte) {
	o.mu.Lock()
	defer o.mu.Unlock()
	switch {
	case !f.Live || f.Held:
		o.fallBehind(f)
	case n > f.Last && data != nil:
		f.Last = n
		o.put(item{data: data, follow: f, n: n})
	}
}

// start starts the goroutine that owns the socket, unless it is running. The lock must be held.
func (o *out) start() {
	if !o.mu.writing && !o.mu.closed {
		o.mu.writing = true
		go o.run()
	}
}

// run writes until the queue is empty and no follow is behind.
func (o *out) run() {
	o.m.writers.Inc()
	defer o.m.writers.Dec()
	for {
		o.mu.Lock()
		if o.mu.closed {
			o.mu.writing = false
			o.mu.Unlock()
			return
		}
		o.checkProgress()
		batch, f := o.next()
		if batch == nil && f == nil {
			o.mu.writing, o.mu.slow = false, time.Time{}
			o.releaseSocket()
			o.scheduleResend()
			o.hangUp()
			o.mu.Unlock()
			return
		}
		o.mu.Unlock()
		var err error
		if f != nil {
			err = o.catchUp(f)
		} else {
			err = o.write(batch)
		}
		if err != nil {
			o.mu.Lock()
			o.fail()
			o.mu.Unlock()
		}
	}
}

// resendAfter is the delay before discarded pushes are sent again. Without it, the same large pushes could be sent and discarded
// in an endless loop.
const resendAfter = time.Second

// scheduleResend sends discarded pushes again after a delay. The lock must be held.
func (o *out) scheduleResend() {
	if o.mu.dropped && !o.mu.closing {
		o.mu.dropped = false
		time.AfterFunc(resendAfter, o.resend)
	}
}

// checkProgress ends a session that reads too slowly: its socket accepts data, but in slowSpan less than the size of its buffer.
// The lock must be held.
func (o *out) checkProgress() {
	if o.mu.slow.IsZero() || o.now().Sub(o.mu.slow) < slowSpan {
		return
	}
	took := o.written.Load()
	if took-o.mu.took < int64(o.limit) && !o.mu.closing {
		o.m.slow.Inc()
		go o.over(protocol.CloseSlow)
	}
	o.mu.slow, o.mu.took = o.now(), took
}

// releaseSocket allows direct writes again. It removes the write deadline, because direct writes would fail after it has passed.
func (o *out) releaseSocket() {
	if o.raw != nil {
		_ = o.conn.SetWriteDeadline(time.Time{})
	}
}

// next removes a chunk from the queue. If the queue is empty, it returns a follow that has to catch up. The lock must be held.
func (o *out) next() (net.Buffers, *hub.Follow) {
	if o.mu.wait.Len() == 0 {
		if len(o.mu.behind) == 0 || o.mu.closing {
			return nil, nil
		}
		f := o.mu.behind[0]
		o.mu.behind = o.mu.behind[1:]
		return nil, f
	}
	var batch net.Buffers
	for size := 0; o.mu.wait.Len() > 0 && size < chunk; {
		it := o.mu.wait.Pop()
		batch = append(batch, it.data)
		size += len(it.data)
		o.mu.size -= it.counts
	}
	return batch, nil
}

// write writes frames. Each chunk has its own deadline.
func (o *out) write(b net.Buffers) error {
	for len(b) > 0 {
		part := firstChunk(&b)
		if err := o.conn.SetWriteDeadline(o.now().Add(writeWait)); err != nil {
			return err
		}
		n, err := part.WriteTo(o.conn)
		o.written.Add(n)
		o.m.bytes.Add(float64(n))
		if err != nil {
			return err
		}
	}
	return nil
}

// firstChunk removes from b the frames that fit into one chunk, or a part of the first frame if that frame is larger than a
// chunk.
func firstChunk(b *net.Buffers) net.Buffers {
	size := 0
	for i, data := range *b {
		if size += len(data); size <= chunk {
			continue
		}
		if i == 0 {
			(*b)[0] = data[chunk:]
			return net.Buffers{data[:chunk]}
		}
		part := (*b)[:i]
		*b = (*b)[i:]
		return part
	}
	part := *b
	*b = nil
	return part
}

// catchUp writes the missed events of a follow from the log to the socket, and queued frames in between.
func (o *out) catchUp(f *hub.Follow) error {
	o.m.fills.Inc()
	err := o.fill(context.Background(), f, func(data []byte) error {
		if err := o.write(net.Buffers{data}); err != nil {
			return errClosed
		}
		return o.writeQueued()
	})
	switch {
	case err == nil:
	case errors.Is(err, errClosed):
		return err
	default: // the log cannot be read at the moment
		time.AfterFunc(fillRetry, func() {
			o.mu.Lock()
			defer o.mu.Unlock()
			o.fallBehind(f)
		})
	}
	return nil
}

// fillRetry is the delay before a failed catch-up is tried again.
const fillRetry = 200 * time.Millisecond

// writeQueued writes the queue during a catch-up.
func (o *out) writeQueued() error {
	for {
		o.mu.Lock()
		if o.mu.closed || o.mu.closing && o.mu.wait.Len() == 0 {
			o.mu.Unlock()
			return errClosed
		}
		o.checkProgress()
		if o.mu.wait.Len() == 0 {
			o.mu.Unlock()
			return nil
		}
		batch, _ := o.next()
		o.mu.Unlock()
		if err := o.write(batch); err != nil {
			return errClosed
		}
	}
}

// fail closes the connection after an error. The lock must be held.
func (o *out) fail() {
	if !o.mu.closed {
		go o.over(0)
	}
	o.mu.closed = true
	o.mu.wait.Truncate(0)
	o.mu.behind = nil
	_ = o.conn.Close()
}

// close queues a close frame after all other frames, and gives the client time to read it.
func (o *out) close(code int, reason string) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if code == 0 || o.mu.closed {
		o.flush()
		o.mu.closed = true
		_ = o.conn.Close()
		return
	}
	if o.mu.closing {
		return
	}
	if code == protocol.CloseSlow {
		o.discard()
		o.mu.behind = nil
	}
	o.put(item{data: frame.Close(code, reason)})
	o.flush()
	o.mu.closing = true
	_ = o.conn.SetReadDeadline(o.now().Add(closeWait))
}

// control writes a control frame of the WebSocket library. Nothing is written after a close frame.
func (o *out) control(data []byte) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.put(item{data: data})
	o.flush()
	if frame.IsClose(data) && !o.mu.closing {
		o.mu.closing = true
		_ = o.conn.SetReadDeadline(o.now().Add(closeWait))
	}
}

// linger reads until the client has closed the connection. If the server closed it while there is unread data, TCP would reset
// the connection and the client would not receive the last frames. peerDone means that the client's close frame was
// read, after which it sends nothing.
func (o *out) linger(peerDone bool) {
	o.mu.Lock()
	o.mu.peerDone = peerDone
	o.hangUp()
	closing := o.mu.closing && !o.mu.closed
	o.mu.Unlock()
	if closing {
		_, _ = io.Copy(io.Discard, o.conn)
	}
}

// hangUp closes the connection once both sides have sent their close frames. The server has to do this first
// (RFC 6455, 7.1.1), and a browser waits for it before it tells the page. The lock must be held.
func (o *out) hangUp() {
	if o.mu.peerDone && !o.mu.writing {
		o.mu.closed = true
		_ = o.conn.Close()
	}
}

// closeNow closes the connection immediately.
func (o *out) closeNow() {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.flush()
	o.mu.closed = true
	o.mu.wait.Truncate(0)
	o.mu.behind = nil
	_ = o.conn.Close()
}

// fill reads the missed events of a follow from the log.
func fill(ctx context.Context, f *hub.Follow, write func([]byte) error) error {
	return f.Fill(ctx, write)
}
