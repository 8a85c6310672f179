package link

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"strconv"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/backoff"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/keepalive"
	"google.golang.org/grpc/metadata"
	remote "google.golang.org/grpc/peer"

	"parley/cluster/link/keys"
)

// keepAliveTimeout is the time after which a connection ends if the other end does not answer. gRPC also uses it as
// TCP_USER_TIMEOUT, so a connection also ends if sent bytes are not acknowledged for this time.
const keepAliveTimeout = 3 * time.Second

// window is the maximum number of unread bytes of one stream that may be in flight.
const window = 1 << 20

// dial returns a connection that is used for one attempt. The automatic reconnection of gRPC would hide the reason why an attempt
// failed. Nothing is sent before the first stream is opened.
func (l *Links) dial(addr string) (*grpc.ClientConn, error) {
	return grpc.NewClient("passthrough:///"+addr,
		grpc.WithTransportCredentials(credentials.NewTLS(l.opts.Keys.Client(l.opts.Now))),
		grpc.WithContextDialer(l.opts.Dial),
		grpc.WithDefaultCallOptions(grpc.ForceCodecV2(codec{}), grpc.MaxCallSendMsgSize(maxWire)),
		grpc.WithInitialWindowSize(window),
		grpc.WithInitialConnWindowSize(4*window),
		grpc.WithKeepaliveParams(keepalive.ClientParameters{Time: l.opts.KeepAlive, Timeout: keepAliveTimeout}),
		grpc.WithConnectParams(grpc.ConnectParams{Backoff: backoff.DefaultConfig, MinConnectTimeout: l.opts.DialTimeout}),
		grpc.WithDisableServiceConfig(),
		grpc.WithDisableRetry(), // no messages are sent twice
		grpc.WithIdleTimeout(0),
	)
}

// openLanes opens all lanes and reads the hello of the other end. Lanes that the other end does not support are omitted.
// Each lane takes a round trip, and opened is called after each.
func (p *peer) openLanes(ctx context.Context, cc *grpc.ClientConn, opened func()) (lanes []*outLane, name string, err error) {
	for _, lane := range p.l.opts.Lanes {
		s, holder, err := p.open(ctx, cc, laneDesc, laneMethod, keyLane, strconv.Itoa(int(lane)))
		if errors.Is(err, errUnknownLane) {
			p.l.opts.Logger.Warn("link: a peer has refused a lane", "node", p.node.String(), "name", holder, "lane", lane.String())
			continue
		}
		if err != nil {
			return nil, "", err
		}
		opened()
		lanes, name = append(lanes, &outLane{p, lane, p.queues[lane], s}), holder
	}
	if len(lanes) == 0 {
		return nil, "", fmt.Errorf("%s: %w", p.addr, errUnknownLane)
	}
	return lanes, name, nil
}

// open opens one stream. It returns when the other end has accepted the stream and has been verified to have the expected
// identity.
func (p *peer) open(ctx context.Context, cc *grpc.ClientConn, desc *grpc.StreamDesc, method string, more ...string) (grpc.ClientStream, string, error) {
	md := p.l.self.metadata(append(more, keyTo, p.node.String())...)
	s, err := cc.NewStream(metadata.NewOutgoingContext(ctx, md), desc, method)
	if err != nil {
		return nil, "", failure(p.addr, err, nil)
	}
	md, err = s.Header()
	if err == nil && md.Get(keyNode) == nil { // the stream was refused, and the reason is returned at its end
		err = s.RecvMsg(&frame{})
	}
	if err != nil {
		return nil, "", failure(p.addr, err, s.Trailer())
	}
	name, err := p.check(s, md)
	return s, name, err
}

// check verifies the hello of the other end.
func (p *peer) check(s grpc.ClientStream, md metadata.MD) (name string, err error) {
	h, err := readHello(md)
	if err != nil {
		return "", fmt.Errorf("%s: %w", p.addr, err)
	}
	if from, ok := remote.FromContext(s.Context()); ok {
		if info, ok := from.AuthInfo.(credentials.TLSInfo); ok && len(info.State.PeerCertificates) > 0 {
			_, name, err = keys.Holder(info.State.PeerCertificates[0])
		}
	}
	if err != nil || name == "" {
		return "", fmt.Errorf("%s: %w: %w", p.addr, ErrCertificate, err)
	}
	if h.node != p.node {
		return "", fmt.Errorf("%s is node %s (%s), not %s: %w", p.addr, h.node, name, p.node, ErrOtherNode)
	}
	p.noteProcess(h.run)
	_, err = p.l.self.common(hello{newest: h.newest, oldest: h.newest}) // the answer contains only the format that will be used
	return name, err
}

// outLane is one lane of an open connection.
type outLane struct {
	peer   *peer
	lane   Lane
	queue  *queue
	stream grpc.ClientStream
}

// write sends the queued messages. Messages that are queued while a frame is being sent are included in the next frame.
func (o *outLane) write(ctx context.Context) error {
	m := o.peer.l.metrics.lane(o.lane)
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-o.queue.signal:
		}
		runtime.Gosched() // goroutines that are ready to run may have more messages for this frame
		for msgs := o.queue.take(); msgs != nil; msgs = o.queue.take() {
			if err := o.stream.SendMsg(&frame{lane: true, messages: msgs}); err != nil {
				<-ctx.Done() // watch returns the reason
				return nil
			}
			m.sent(msgs)
		}
	}
}

// watch waits for the end of the lane. The other end does not send anything before that.
func (o *outLane) watch() error {
	err := o.stream.RecvMsg(&frame{})
	if err == nil {
		err = errFrame
	}
	return failure(o.peer.addr, err, o.stream.Trailer())
}
