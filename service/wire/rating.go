package wire

import (
	"strings"

	"parley/engine/channel"
	"parley/engine/conversation"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
)

var ratingRequestStates = wordsOf[conv.RatingRequest_State](conv.RatingRequest_State_name)

func ratingRequestBody(r *conv.RatingRequest) protocol.RatingRequestBody {
	return protocol.RatingRequestBody{
		State: ratingRequestStates.of(r.State), Via: r.Via, Until: r.Until, Reason: r.Reason,
	}
}

// archivedRatingRequests has the steps that reports count. A planned request is not exported,
// because an import sends nothing.
var archivedRatingRequests = words[conv.RatingRequest_State]{
	conv.RatingRequest_ASKED:  "rating_asked",
	conv.RatingRequest_FAILED: "rating_failed",
}

func archiveRatingRequest(a *protocol.ArchivedEvent, r *conv.RatingRequest) {
	a.Type, a.Value = archivedRatingRequests.at(r.State), r.Via
}

// leavesOutRatingRequest reports whether an event is a request that the cluster cannot store yet.
func (r *archiveReader) leavesOutRatingRequest(e *protocol.ArchivedEvent) bool {
	return strings.HasPrefix(e.Type, "rating_") &&
		!r.supportsSince(conversation.RatingRequestSince, "requests for ratings")
}

func (r *archiveReader) ratingRequest(e *protocol.ArchivedEvent) *conv.RatingRequest {
	if channel.Of(e.Value) == channel.Web {
		r.fail("channel", e.Value)
	}
	return &conv.RatingRequest{State: archivedWord(r, "type", archivedRatingRequests, e.Type), Via: e.Value}
}
