package centrefile

// Texts returns the texts of each entry in a section of an export, by key. It needs no centre,
// checks nothing, and does not look at the environment.
func (f *Files) Texts(section string) (entries []map[string]string) {
	for k, nodes := range f.sections {
		if k.section != section {
			continue
		}
		for _, n := range nodes {
			texts := map[string]string{}
			for _, p := range n.pairs {
				if p.value.form == text && !p.value.empty {
					texts[p.key] = unescaped(p.value.text)
				}
			}
			entries = append(entries, texts)
		}
	}
	return entries
}

// unescaped removes the $ that ExportAll puts before a value that would be read as a variable.
func unescaped(value string) string {
	if m := reference.FindStringSubmatch(value); m != nil && m[1] != "" {
		return value[1:]
	}
	return value
}
