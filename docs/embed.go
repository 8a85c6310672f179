// Package docs holds the pages that people read: in the repository as they are, in the binary at /help.
package docs

import "embed"

// Files are the Markdown pages and their pictures, named as in the repository.
//
//go:embed index.md */*.md pictures/*.svg pictures/*.webp
var Files embed.FS
