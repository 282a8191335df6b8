{{/*
Converts MetalLB's pre-0.13 ConfigMap configuration to custom resources. Returns nothing if it has no pools. Takes
{root, key, config}, where config is the configuration as a map or a string, or the whole ConfigMap, and key is the name
of the value. Each pool becomes an IPAddressPool plus either an L2Advertisement of the same name or its
BGPAdvertisements.
*/}}
{{- define "metallb.inlineObjects" -}}
{{- $config := kindIs "string" .config | ternary (toString .config | fromYaml) .config -}}
{{- with ($config.data | default $config).config -}}
{{- $config = kindIs "string" . | ternary (toString . | fromYaml) . -}}
{{- end -}}
{{- with $config.Error -}}{{- fail (printf "%s is not supported: pools are configured with custom resources. It cannot be converted because it is not valid YAML. Fix the syntax error or remove the value: %s" $.key .) -}}{{- end -}}
{{- $objects := list -}}
{{- $names := dict -}}
{{- $pools := index $config "address-pools" | default list -}}
{{- range $index, $pool := kindIs "map" $pools | ternary (list $pools) $pools -}}
{{- if kindIs "map" $pool -}}
{{- $old := include "metallb.toString" $pool.name | default (printf "pool-%d" (add1 $index)) -}}
{{- $name := regexReplaceAll "[^a-z0-9.-]+" (lower $old) "-" | trunc 250 | trimAll "-." | default "pool" -}}
{{- if hasKey $names $name -}}{{- $name = printf "%s-%d" $name (add1 $index) -}}{{- end -}}
{{- $_ := set $names $name true -}}
{{- $addresses := $pool.addresses | default $pool.cidr -}}
{{- $spec := dict "addresses" (kindIs "slice" $addresses | ternary $addresses (list $addresses | compact)) -}}
{{- if eq (index $pool "auto-assign" | toString) "false" -}}{{- $_ := set $spec "autoAssign" false -}}{{- end -}}
{{- if eq (index $pool "avoid-buggy-ips" | toString) "true" -}}{{- $_ := set $spec "avoidBuggyIPs" true -}}{{- end -}}
{{- $renamed := printf "# Renamed from %q, which is not a valid object name. Update Services that request this pool by annotation." $old -}}
{{- $objects = append $objects (dict "kind" "IPAddressPool" "name" $name "spec" $spec "remark" (eq $name $old | ternary "" $renamed)) -}}
{{- $ofPool := dict "ipAddressPools" (list $name) -}}
{{- if eq (toString $pool.protocol | lower) "bgp" -}}
{{- range $number, $fields := include "metallb.inlineEntries" (index $pool "bgp-advertisements") | fromJsonArray | default (list dict) -}}
{{- $objects = append $objects (dict "kind" "BGPAdvertisement" "name" (printf "%s-%d" $name (add1 $number)) "spec" (merge $fields $ofPool)) -}}
{{- end -}}
{{- else -}}
{{- $objects = append $objects (dict "kind" "L2Advertisement" "name" $name "spec" $ofPool) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- if $objects -}}
{{- $documents := list -}}
{{- range concat $objects (include "metallb.inlineBgp" $config | fromJsonArray) -}}
{{- $metadata := dict "name" .name "namespace" $.root.Release.Namespace -}}
{{- $version := eq .kind "BGPPeer" | ternary "metallb.io/v1beta2" "metallb.io/v1beta1" -}}
{{- $yaml := dict "apiVersion" $version "kind" .kind "metadata" $metadata "spec" .spec | toYaml -}}
{{- $documents = append $documents (list .remark $yaml | compact | join "\n") -}}
{{- end -}}
{{- with keys (omit $config "address-pools" "peers" "bfd-profiles" "bgp-communities") | sortAlpha | join ", " -}}
{{- $documents = append $documents (printf "# These unknown keys were not converted: %s" .) -}}
{{- end -}}
{{- join "\n---\n" $documents -}}
{{- end -}}
{{- end -}}

{{/*
Converts the peers, BFD profiles and community aliases of a pre-0.13 configuration to a JSON list of {kind, name, spec,
remark}. Passwords are omitted.
*/}}
{{- define "metallb.inlineBgp" -}}
{{- $objects := list -}}
{{- range $index, $spec := include "metallb.inlineEntries" .peers | fromJsonArray -}}
{{- $name := printf "peer-%d" (add1 $index) -}}
{{- $remark := "" -}}
{{- with $spec.nodeSelectors -}}{{- $_ := set $spec "nodeSelectors" (include "metallb.inlineEntries" . | fromJsonArray) -}}{{- end -}}
{{- if $spec.password -}}
{{- $_ := set $spec "passwordSecret" (dict "name" $name) -}}
{{- $remark = printf "# This peer has a password. Create its Secret in the same namespace: kubectl create secret generic %s --type=kubernetes.io/basic-auth --from-literal=password=..." $name -}}
{{- end -}}
{{- $objects = append $objects (dict "kind" "BGPPeer" "name" $name "spec" (omit $spec "password") "remark" $remark) -}}
{{- end -}}
{{- range include "metallb.inlineEntries" (index . "bfd-profiles") | fromJsonArray -}}
{{- $objects = append $objects (dict "kind" "BFDProfile" "name" .name "spec" (omit . "name")) -}}
{{- end -}}
{{- $communities := index . "bgp-communities" -}}
{{- if and $communities (kindIs "map" $communities) -}}
{{- $aliases := list -}}
{{- range $name, $value := $communities -}}{{- $aliases = append $aliases (dict "name" $name "value" $value) -}}{{- end -}}
{{- $objects = append $objects (dict "kind" "Community" "name" "communities" "spec" (dict "communities" $aliases)) -}}
{{- end -}}
{{- toJson $objects -}}
{{- end -}}

{{/*
Converts a list of maps, or a single map, to a JSON list and renames the keys to the custom resource field names.
*/}}
{{- define "metallb.inlineEntries" -}}
{{- $irregular := dict "my-asn" "myASN" "peer-asn" "peerASN" "router-id" "routerID" "ebgp-multihop" "ebgpMultiHop" "localpref" "localPref" -}}
{{- $entries := list -}}
{{- range kindIs "slice" . | ternary . (list .) -}}
{{- if kindIs "map" . -}}
{{- $entry := dict -}}
{{- range $key, $value := . -}}
{{- $_ := set $entry (get $irregular $key | default ($key | replace "-" " " | title | nospace | untitle)) $value -}}
{{- end -}}
{{- $entries = append $entries $entry -}}
{{- end -}}
{{- end -}}
{{- toJson $entries -}}
{{- end -}}
