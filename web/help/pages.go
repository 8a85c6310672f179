package help

// folders are the folders of docs/ with their pages, in the order of the navigation. New reports a page that is missing here, and
// a name without a page.
var folders = []struct {
	name, title string
	pages       []string
}{
	{"start", "Start", []string{index, "tour", "install", "limitations"}},
	{"guides", "Guides", []string{
		"agents", "supervisors", "administration", "brands", "automation", "assistant", "tools",
		"articles", "finding-articles", "email", "side-conversations", "merging", "ratings",
		"whatsapp", "simulation", "staffing",
		"sign-in", "roles", "privacy", "redaction", "changing-settings",
		"centre-files", "moving", "chatwoot-zendesk", "tables",
	}},
	{"integrate", "Integrate", []string{"api", "page-api", "sdk", "go-client", "webhooks", "bots", "channels", "panels", "tools"}},
	{"operate", "Operate", []string{
		"operations", "cluster", "upgrading", "keys", "sizing", "load-testing", "overload", "hot-spots", "tracing", "kubernetes", "network",
		"backup", "attachments", "alerts", "probe", "losses", "repair", "troubleshooting",
	}},
	{"reference", "Reference", []string{
		"settings", "rule-fields", "reports", "csv", "mail", "simulate", "export-format", "import-fields",
		"tables", "configuration", "metrics", "performance",
	}},
	{"internals", "Internals", []string{"architecture", "development", "rules", "formats", "fault-tests", "benchmarks"}},
}
