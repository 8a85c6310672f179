package scim

import (
	"bytes"
	"encoding/json"
	"io"
	"maps"
	"net/http"
	"regexp"
	"strings"

	"parley/gateway/protocol"
)

const maxBody = 2 << 20 // bytes; enough for the largest group

// maxOperations allows a PATCH with one operation for each member of the largest group. The library takes over 100 µs for each.
const maxOperations = 6100

// prepareBody reads the body of a request, and replaces it by one that the library accepts. Errors: too_large.
func prepareBody(w http.ResponseWriter, r *http.Request) *protocol.Error {
	raw, err := io.ReadAll(http.MaxBytesReader(w, r.Body, maxBody))
	if err != nil {
		return protocol.NewError(protocol.TooLarge).Say("The request is incomplete, or larger than 2 MiB.")
	}
	var patch struct{ Operations []json.RawMessage }         // as in the library, the name may have any case, and more may follow the object
	_ = json.NewDecoder(bytes.NewReader(raw)).Decode(&patch) // the library reports errors
	if len(patch.Operations) > maxOperations {
		return protocol.NewError(protocol.TooLarge).Say("The request has %d operations, and at most %d are allowed. Send several requests.", len(patch.Operations), maxOperations)
	}
	var body map[string]any
	if json.Unmarshal(raw, &body) == nil {
		dropIgnored(body)
		raw, _ = json.Marshal(body) // it was JSON before
	}
	r.Body = io.NopCloser(bytes.NewReader(raw))
	return nil
}

// dropIgnored removes the attributes that are not stored from a resource or a PATCH. Providers send them in forms for which the library
// refuses the whole request, which may also deactivate the user: Entra ID has a string for the manager, and extensions of the company.
func dropIgnored(body map[string]any) {
	drop := func(attributes map[string]any) {
		maps.DeleteFunc(attributes, func(name string, _ any) bool { return ignored(name) })
	}
	drop(body)
	operations, _ := body["Operations"].([]any)
	for i := range operations {
		o, _ := operations[i].(map[string]any)
		path, _ := o["path"].(string)
		if ignored(path) {
			operations[i] = map[string]any{"op": "add", "value": map[string]any{}} // a PATCH needs an operation
		} else if attributes, ok := o["value"].(map[string]any); ok && path == "" {
			drop(attributes)
		}
	}
}

// unstored matches the paths of the standard attributes that parley has no use for. Unknown names are left to the library.
var unstored = regexp.MustCompile(`(?i)^(addresses|entitlements|groups|ims|locale|manager|nickName|password|phoneNumbers|photos|` +
	`preferredLanguage|profileUrl|roles|timezone|title|userType|x509Certificates)\b`)

func ignored(path string) bool {
	return unstored.MatchString(path) || strings.HasPrefix(path, "urn:") && !strings.HasPrefix(path, "urn:ietf:params:scim:schemas:core:")
}
