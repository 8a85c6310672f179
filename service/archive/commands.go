// Package archive has the commands that export, import and erase the data of customers.
package archive

import (
	"time"

	"parley/engine/conversation"
	"parley/engine/erasures"
	"parley/engine/identity"
	"parley/gateway/protocol"
	"parley/service"
)

// Options are the dependencies of the commands.
type Options struct {
	Files     service.Files
	FileBytes int64 // of an attachment
	// Exporter collects what is stored about a customer.
	Exporter Exporter
}

// Service runs the commands. It is safe for concurrent use.
type Service struct{ Options }

// New returns a Service.
func New(o Options) *Service { return &Service{o} }

// Commands returns the rows of this package.
func (svc *Service) Commands() []*service.Command {
	return []*service.Command{
		service.NewWrite[protocol.Erase, protocol.EraseOK](service.Command{Name: "erase", Needs: service.ConversationErase, Or: service.ContactErase, Scope: service.ByResult,
			BlocksIf: service.Always,
			Also:     service.ForContact(service.ContactErase, service.ConversationErase),
			Summary:  "Erase a conversation, or a customer with all conversations, for good: texts, names, addresses and files. Open conversations end."}, erase),
		service.NewRead(service.Command{Name: "erasures", Needs: service.ConversationErase, Or: service.ContactErase, Scope: service.ByResult,
			Summary: "List the receipts of erasures: which nodes have not finished, and which backups contain the data."}, receipts),
		service.NewExport[protocol.ExportContact, protocol.CustomerData](service.Command{Name: "export_contact", Needs: service.ContactExport, Scope: service.ByResult,
			Query:   true,
			Summary: "Return what is stored about a customer, as JSON or as a page. The audit log records it."}, svc.exportContact),
		service.NewExport[protocol.ExportPage, protocol.ExportConversationsOK](service.Command{Name: "export_conversations", Needs: service.CentreExport, Scope: service.OnAllQueues,
			Query:   true,
			Summary: "Return a page of all conversations with their messages and customers. The audit log records the first page."}, exportConversations),
		service.NewExport[protocol.ExportPage, protocol.ExportCustomersOK](service.Command{Name: "export_customers", Needs: service.CentreExport, Scope: service.OnAllQueues,
			Query:   true,
			Summary: "Return a page of all customers who are not anonymous. The audit log records the first page."}, exportCustomers),
		service.NewExport[protocol.ExportTables, protocol.ExportTablesOK](service.Command{Name: "export_tables",
			Needs: service.CentreExport, Scope: service.OnAllQueues, Since: erasures.TablesSince, Query: true,
			Summary: "Return a page of the rows of parley tables that have changed. The audit log records the first page."},
			exportTables),
		service.NewRead(service.Command{Name: "lock_tables", Needs: service.CentreExport, Since: erasures.TablesSince,
			Scope:   service.OnAllQueues,
			Summary: "Take, renew or release the lock by which runs of parley tables take turns."}, LockTables),
		service.NewRead(service.Command{Name: "record_tables", Needs: service.CentreExport, Since: erasures.TablesSince,
			Scope:   service.OnAllQueues,
			Summary: "Record where tables are written, for the receipts of erasures."}, RecordTables),
		service.NewRead(service.Command{Name: "import_customers", Needs: service.CentreImport, Since: conversation.ImportSince, Within: 30 * time.Second, Scope: service.OnAllQueues,
			Summary: "Add customers who have no conversation. Those whom the centre knows get only what they lack."}, svc.importCustomers),
		service.NewRead(service.Command{Name: "export_views", Needs: service.CentreExport, Since: viewsSince, Within: 30 * time.Second, Scope: service.OnAllQueues,
			Summary: "Return a page of the shared views and those of all agents."}, exportViews),
		service.NewRead(service.Command{Name: "import_views", Needs: service.CentreImport, Since: viewsSince, Within: 30 * time.Second, Scope: service.OnAllQueues,
			Summary: "Add shared views and those of agents."}, svc.importViews),
		service.NewRead(service.Command{Name: "lock_import", Needs: service.CentreImport, Since: identity.LeaseSince, Scope: service.OnAllQueues,
			Summary: "Take, renew or release the lock by which imports take turns."}, lockImport),
		service.NewRead(service.Command{Name: "import_conversations", Needs: service.CentreImport, Since: conversation.ImportSince, Within: 30 * time.Second, Scope: service.OnAllQueues,
			Summary: "Add past conversations, or what is new in them. This starts no rule, webhook, e-mail or routing."}, svc.importConversations),
		service.NewRead(service.Command{Name: "import_file", Needs: service.CentreImport, Since: conversation.ImportSince, InlineFiles: true, Within: time.Minute, Scope: service.OnAllQueues,
			Summary: "Store a file of a conversation that is being imported."}, svc.importFile),
	}
}
