//go:build tools

// Package helm pins the tool that build.sh builds from the module proxy.
package helm

import _ "helm.sh/helm/v3/cmd/helm"
