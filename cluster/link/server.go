package link

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/keepalive"
	"google.golang.org/grpc/metadata"
	remote "google.golang.org/grpc/peer"

	"parley/cluster/link/keys"
)

// The gRPC service. Lanes and streams have frames from the node that dials, and the other end sends only its hello and the final
// status. A request has one frame in each direction.
const (
	serviceName   = "parley.link.v1.Link"
	laneMethod    = "/" + serviceName + "/Lane"
	streamMethod  = "/" + serviceName + "/Stream"
	requestMethod = "/" + serviceName + "/Request"
)

var (
	laneDesc   = &grpc.StreamDesc{StreamName: "Lane", ClientStreams: true, ServerStreams: true}
	streamDesc = &grpc.StreamDesc{StreamName: "Stream", ClientStreams: true, ServerStreams: true}
)

// maxWire is the maximum size of a gRPC message: a frame with one message of the maximum size and its length.
const maxWire = MaxMessage + 16

func (l *Links) newServer() *grpc.Server {
	s := grpc.NewServer(
		grpc.Creds(credentials.NewTLS(l.opts.Keys.Server(l.opts.Now))),
		grpc.ForceServerCodecV2(codec{}),
		grpc.MaxRecvMsgSize(maxWire),
		// gRPC stops reading a connection while this many handlers run, so it is more than the lanes and all slots.
		grpc.MaxConcurrentStreams(uint32(16+l.opts.Streams)),
		grpc.MaxHeaderListSize(4*MaxHeader),
		grpc.ConnectionTimeout(5*time.Second),
		grpc.InitialWindowSize(window),
		grpc.InitialConnWindowSize(4*window),
		grpc.KeepaliveParams(keepalive.ServerParameters{Time: l.opts.KeepAlive, Timeout: keepAliveTimeout}),
		grpc.KeepaliveEnforcementPolicy(keepalive.EnforcementPolicy{MinTime: l.opts.KeepAlive / 2, PermitWithoutStream: true}),
		grpc.WaitForHandlers(true),
	)
	lane, stream := *laneDesc, *streamDesc
	lane.Handler = func(_ any, s grpc.ServerStream) error { return l.serve(s, l.serveLane) }
	stream.Handler = func(_ any, s grpc.ServerStream) error { return l.serve(s, l.serveStream) }
	request := grpc.StreamDesc{StreamName: "Request", Handler: func(_ any, s grpc.ServerStream) error {
		return l.serve(s, l.serveRequest)
	}}
	s.RegisterService(&grpc.ServiceDesc{ServiceName: serviceName, Streams: []grpc.StreamDesc{lane, stream, request}}, nil)
	return s
}

// remotePeer is the node that has connected, as identified by its hello and its certificate.
type remotePeer struct {
	hello
	name   string
	format int
}

// serve authenticates the other end and then calls then. If the stream is refused, the name of the error is sent.
func (l *Links) serve(s grpc.ServerStream, then func(grpc.ServerStream, remotePeer, metadata.MD) error) error {
	md, _ := metadata.FromIncomingContext(s.Context())
	g, err := l.authenticate(s.Context(), md)
	if err == nil {
		err = then(s, g, md)
	} else {
		l.metrics.turnedAway.Inc()
		if l.guests.firstRefusal(g, err) {
			l.opts.Logger.Warn("link: a node was refused", "node", g.node.String(), "name", g.name, "err", err)
		}
	}
	if name := refusalName(err); name != "" {
		s.SetTrailer(metadata.Pairs(keyRefusal, name))
	}
	return err
}

// authenticate checks the certificate and the hello. TLS has already verified the authority and the dates.
func (l *Links) authenticate(ctx context.Context, md metadata.MD) (g remotePeer, err error) {
	from, ok := remote.FromContext(ctx)
	if !ok {
		return g, refuse(codes.Unauthenticated, ErrCertificate)
	}
	info, ok := from.AuthInfo.(credentials.TLSInfo)
	if !ok || len(info.State.VerifiedChains) == 0 {
		return g, refuse(codes.Unauthenticated, ErrCertificate)
	}
	cluster, name, err := keys.Holder(info.State.PeerCertificates[0])
	if err != nil {
		return g, refuse(codes.Unauthenticated, fmt.Errorf("%w: %w", ErrCertificate, err))
	}
	g.name = name
	if cluster != l.opts.Keys.Cluster() {
		return g, refuse(codes.PermissionDenied, fmt.Errorf("the certificate is of cluster %s, but this node is of %s: %w", cluster, l.opts.Keys.Cluster(), ErrOtherCluster))
	}
	if g.hello, err = readHello(md); err != nil {
		return g, err
	}
	if g.format, err = l.self.common(g.hello); err != nil {
		return g, err
	}
	if to := first(md, keyTo); to != l.opts.Node.String() {
		return g, refuse(codes.NotFound, fmt.Errorf("this is node %s (%s), not %s: its data folder is new, or another node uses its address now. Remove the lost node with parley cluster replace: %w",
			l.opts.Node, l.opts.Keys.Name(), to, ErrOtherNode))
	}
	if g.node == l.opts.Node {
		return g, refuse(codes.PermissionDenied, fmt.Errorf("%s uses the id of this node, because one data folder is a copy of the other: start one of them with an empty folder: %w", name, ErrOtherNode))
	}
	if l.otherProcess(g.hello) {
		return g, refuse(codes.PermissionDenied, fmt.Errorf("another process is connected as node %s (%s): if its data folder was copied, stop one of them, and start it with an empty folder, --join, and its own name and keys: %w", g.node, name, ErrCopied))
	}
	if err := l.opts.Admit(g.node, g.name); err != nil {
		return g, refuse(codes.PermissionDenied, fmt.Errorf("%w: %w", ErrNotAdmitted, err))
	}
	return g, nil
}

// sendHello sends this node's hello, which informs the other end that the stream was accepted.
func (l *Links) sendHello(s grpc.ServerStream, g remotePeer) error {
	h := l.self
	h.newest = g.format
	return s.SendHeader(h.metadata())
}

// serveLane receives the messages of one lane until the connection ends or a newer connection of the same node takes over the
// lane.
func (l *Links) serveLane(s grpc.ServerStream, g remotePeer, md metadata.MD) error {
	n, err := strconv.ParseUint(first(md, keyLane), 10, 8)
	lane := Lane(n)
	if err != nil || !slices.Contains(l.opts.Lanes, lane) {
		return refuse(codes.Unimplemented, fmt.Errorf("%w: %q", errUnknownLane, first(md, keyLane)))
	}
	seat, err := l.guests.takeLane(g, lane)
	if err != nil {
		return err
	}
	if err := l.sendHello(s, g); err != nil {
		seat.leave()
		return err
	}
	ended := make(chan error, 1)
	l.done.Go(func() {
		defer seat.leave()
		ended <- l.read(s, g, lane, seat)
	})
	select {
	case err := <-ended:
		return err
	case <-seat.given:
		// Returning ends the stream and the goroutine that reads it.
		return refuse(codes.Aborted, fmt.Errorf("%s has opened a newer connection, or is no longer admitted: %w", g.name, ErrDown))
	}
}

func (l *Links) read(s grpc.ServerStream, g remotePeer, lane Lane, seat *laneReader) error {
	m := l.metrics.lane(lane)
	f := &frame{lane: true}
	for first := true; ; first = false {
		if err := s.RecvMsg(f); err != nil {
			if errors.Is(err, io.EOF) {
				return nil
			}
			return err
		}
		// The first message shows that the sender has accepted this connection. Without waiting for it, two nodes that do not accept
		// each other's connections could trigger each other endlessly.
		if first {
			l.retryNow(g.node)
		}
		for i, msg := range f.messages {
			if seat.replaced() {
				return nil
			}
			f.messages[i] = nil
			l.opts.Handler.Message(g.node, lane, msg)
		}
		m.received(len(f.messages))
	}
}
