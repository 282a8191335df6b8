//go:build tools

// Package actionlint pins the tool that build.sh builds from the module proxy.
package actionlint

import _ "github.com/rhysd/actionlint/cmd/actionlint"
