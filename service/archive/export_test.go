package archive_test

import (
	"strconv"
	"testing"
	"time"

	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	. "parley/node/nodetest"
	"parley/service"
)

func TestAnExportCursorEndsWithItsKey(t *testing.T) {
	Run(t, func(t *testing.T, r *Centre) {
		admin := r.As(service.Administrator)
		for n := range 101 { // one more than a page has
			Do[any](admin, "put_contact", protocol.PutContact{Inbox: id.Format(id.Inbox, gatewaytest.Inbox), SiteID: strconv.Itoa(n)})
		}
		r.Pass(time.Second)
		begin := func() protocol.ExportPage {
			return protocol.ExportPage{After: Do[protocol.ExportCustomersOK](admin, "export_customers", protocol.ExportPage{}).Next}
		}
		continues := func(when string, page protocol.ExportPage) {
			if n := len(Do[protocol.ExportCustomersOK](admin, "export_customers", page).Customers); n != 1 {
				t.Errorf("%s, the second page has %d customers", when, n)
			}
		}
		old := begin()
		r.Node.RotateSecretKey(time.Minute)
		fresh := begin()
		continues("in the overlap", old)
		r.Pass(time.Minute)
		continues("with the new key", fresh)
		if a := admin.Call("export_customers", old); a.Code() != protocol.Invalid {
			t.Errorf("after the overlap: %s", a)
		}
	})
}
