package moving

// LeftOut returns the fields that the import of a product leaves out, by the kind of object.
func LeftOut(product string) map[string][]string {
	all := map[string][]string{}
	for _, l := range map[string][]*leftOut{"Chatwoot": chatwootLeftOut, "Zendesk": zendeskLeftOut}[product] {
		all[l.object] = l.fields
	}
	return all
}
