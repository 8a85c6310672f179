package help

import "html/template"

// view is what one answer shows.
type view struct {
	Title    string
	Groups   []group
	Page     *page // nil on the search's page
	Missing  bool
	Searched bool
	Query    string
	Hits     []Hit
}

// layout is the one page around every text. Its only script chooses the colours.
var layout = template.Must(template.New("help").Parse(`<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>{{.Title}} · parley help</title>
<link rel="icon" type="image/svg+xml" href="data:image/svg+xml,%3Csvg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 24 24'%3E%3Cpath d='M4 11.500C4 7.400 7.400 4.500 12 4.500s8 2.900 8 7-3.400 7-8 7c-.9 0-1.700-.1-2.500-.3L5 20l.9-3.600C4.700 15.100 4 13.400 4 11.500z' fill='%230b6c80'/%3E%3C/svg%3E">
<link rel="stylesheet" href="/help/help.css">
<script src="/help/theme.js"></script>
</head>
<body class="help">
<a class="skip" href="#text">Skip to the text</a>
<header>
<a class="home" href="/help"><svg viewBox="0 0 24 24" aria-hidden="true"><path d="M4 11.500C4 7.400 7.400 4.500 12 4.500s8 2.900 8 7-3.400 7-8 7c-.9 0-1.700-.1-2.500-.3L5 20l.9-3.600C4.700 15.100 4 13.400 4 11.500z" fill="currentColor"/><path class="dot" d="M8.500 11.600h.01M12 11.600h.01M15.500 11.600h.01"/></svg>parley help</a>
<form role="search" action="/help/search"><label class="vh" for="q">Search the help</label><input id="q" name="q" type="search" placeholder="Search the help" value="{{.Query}}" autocomplete="off"><button>Search</button></form>
<a class="back" href="/">Console</a>
</header>
<div class="cols">
<nav class="pages" aria-label="Pages">
{{- range .Groups}}
<h2>{{.Name}}</h2>
<ul>
{{- range .Pages}}
<li><a href="{{.Href}}"{{if eq . $.Page}} aria-current="page"{{end}}>{{.Title}}</a></li>
{{- end}}
</ul>
{{- end}}
</nav>
<main id="text" tabindex="-1">
{{- if .Page}}
<article>
{{.Page.Body}}
</article>
{{- else if .Missing}}
<article><h1>There is no such page</h1><p>It may have another name by now. Search above, or pick one from the list.</p></article>
{{- else if .Searched}}
<article>
<h1>Search</h1>
{{- if not .Query}}
<p>Type a word or two above.</p>
{{- else if not .Hits}}
<p>Nothing has all the words of “{{.Query}}”. Try fewer, or another word for it.</p>
{{- else}}
<p class="meta">{{len .Hits}} {{if eq (len .Hits) 1}}place{{else}}places{{end}} with “{{.Query}}”</p>
<ol class="hits">
{{- range .Hits}}
<li><a href="{{.Href}}">{{.Title}}</a>{{if ne .Title .Page}} <span class="meta">{{.Page}}</span>{{end}}<p>{{.Before}}<mark>{{.Match}}</mark>{{.After}}</p></li>
{{- end}}
</ol>
{{- end}}
</article>
{{- end}}
</main>
{{- if and .Page (gt (len .Page.Sections) 1)}}
<nav class="here" aria-label="On this page">
<h2>On this page</h2>
<ul>
{{- range .Page.Sections}}
<li><a href="#{{.ID}}">{{.Title}}</a></li>
{{- end}}
</ul>
</nav>
{{- end}}
</div>
</body>
</html>
`))
