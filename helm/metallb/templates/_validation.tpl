{{/* Fails before anything is rendered if the values would install something other than what the user intends. */}}
{{- define "metallb.validate" -}}
{{- include "metallb.validateImages" . -}}
{{- include "metallb.validateTags" . -}}
{{- include "metallb.validateAddressPools" . -}}
{{- include "metallb.validatePorts" . -}}
{{- include "metallb.validateExcludes" . -}}
{{- include "metallb.validateInline" . -}}
{{- range $component := list "controller" "speaker" -}}
{{- if (index $.Values $component).enabled }}{{ include "metallb.checkStartup" (dict "root" $ "component" $component) }}{{ end -}}
{{- end -}}
{{- /* This check comes last, so that the values are known to be valid before the user changes the cluster. */ -}}
{{- include "metallb.validateFrrK8s" . -}}
{{- end -}}

{{/* Reports all MetalLB images in one error. MetalLB's chart defaults are exempt; see metallb.imageOverride. */}}
{{- define "metallb.validateImages" -}}
{{- $both := .Values.image -}}
{{- $controller := include "metallb.imageOverride" (dict "root" . "component" "controller") | fromYaml -}}
{{- $speaker := include "metallb.imageOverride" (dict "root" . "component" "speaker") | fromYaml -}}
{{- $found := list -}}
{{- range $where, $image := dict "image" $both "controller.image" $controller "speaker.image" $speaker -}}
{{- $certain := or (eq $image.repository $both.repository) (eq $controller.repository $speaker.repository) -}}
{{- if include "metallb.isMetalLB" (dict "repository" $image.repository "tag" $image.tag "certain" $certain "version" $.Chart.AppVersion) -}}
{{- $found = append $found (printf "  %s.repository: %s%s" $where $image.repository (empty $image.tag | ternary "" (printf "   (and %s.tag: %s)" $where $image.tag))) -}}
{{- end -}}
{{- end -}}
{{- with $found -}}
{{- fail (printf `these values refer to MetalLB images and would run MetalLB instead of metallb-java:
%s
Remove these values. The controller and the speaker share one image, which you set like this:
  image:
    repository: registry.example/you/metallb-java
    tag: %q
If an image listed above is a renamed metallb-java image, set image.repository to that name.` (join "\n" .) $.Chart.AppVersion) -}}
{{- end -}}
{{- end -}}

{{/*
Rejects a component's tag that would be appended to another repository than the one it was written for: a version of
MetalLB with a digest, or the tag of a MetalLB Pod that this release replaces.
*/}}
{{- define "metallb.validateTags" -}}
{{- range $component := list "controller" "speaker" -}}
{{- $image := include "metallb.imageOverride" (dict "root" $ "component" $component) | fromYaml -}}
{{- if and $image.tag (not $image.repository) (not (contains "@" $.Values.image.repository)) -}}
{{- $pinned := and (contains "@" $image.tag) (include "metallb.isMetalLBTag" $image.tag) -}}
{{- if or $pinned (contains (printf ":%s\n" $image.tag) (include "metallb.remainingImages" $)) -}}
{{- fail (printf "%s.image.tag is %s, which is a tag of MetalLB's image. Remove this value. If %s has this tag too, set it as image.tag" $component $image.tag $.Values.image.repository) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/* Rejects a migration while MetalLB 0.13 has pools of the kind AddressPool, whose Services would lose their IPs. */}}
{{- define "metallb.validateAddressPools" -}}
{{- if and (.Capabilities.APIVersions.Has "metallb.io/v1beta1/AddressPool") (or .Release.IsInstall (include "metallb.remainingImages" .)) -}}
{{- $pools := list -}}
{{- range (lookup "metallb.io/v1beta1" "AddressPool" .Release.Namespace "").items -}}
{{- $pools = append $pools (merge (dict "name" .metadata.name "auto-assign" .spec.autoAssign "bgp-advertisements" .spec.bgpAdvertisements) .spec) -}}
{{- end -}}
{{- with $pools -}}
{{- $objects := include "metallb.inlineObjects" (dict "root" $ "key" "AddressPool" "config" (dict "address-pools" .)) -}}
{{- fail (printf "the namespace %s has pools of the kind AddressPool, which metallb-java does not read. Replace them with the resources below, as described under \"Convert AddressPools\" in docs/guides/migration-legacy.md.\n\n%s\n" $.Release.Namespace $objects) -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/* A component serves all of its probes on one port. */}}
{{- define "metallb.validatePorts" -}}
{{- range $component := list "controller" "speaker" -}}
{{- $ports := include "metallb.healthPorts" (dict "root" $ "component" $component) | fromYaml -}}
{{- if gt (len (values $ports | uniq)) 1 -}}
{{- $settings := list -}}
{{- range $probe, $port := $ports -}}{{- $settings = append $settings (printf "%s.%s.port is %v" $component $probe $port) -}}{{- end -}}
{{- fail (printf "%s: the %s serves all probes on one port. Set the same port for every probe, or leave the ports unset to use 17472" (join ", " $settings) $component) -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/* With an empty alternative, every valid expression matches. regexMatch returns false for an invalid one. */}}
{{- define "metallb.validateExcludes" -}}
{{- range .Values.speaker.excludeInterfaces.extraPatterns -}}
{{- if not (regexMatch (printf "|%s" .) "") -}}
{{- fail (printf "speaker.excludeInterfaces.extraPatterns: %q is not a regular expression. Use Go's syntax, such as ^wg[0-9]+$" .) -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/* Rejects pre-0.13 pool configuration. Ignoring it would leave every Service pending. */}}
{{- define "metallb.validateInline" -}}
{{- with .Values.configInline -}}
{{- include "metallb.rejectInline" (dict "root" $ "key" "configInline" "config" .) -}}
{{- end -}}
{{- with .Values.existingConfigMap -}}
{{- with ((lookup "v1" "ConfigMap" $.Release.Namespace .).data | default dict).config -}}
{{- include "metallb.rejectInline" (dict "root" $ "key" "existingConfigMap" "config" .) -}}
{{- end -}}
{{- fail (printf `existingConfigMap is not supported: pools are configured with custom resources. Remove it from the values. To convert the pools in the ConfigMap, run:
  kubectl get configmap %s -n %s -o yaml > old.yaml
  helm template metallb CHART -n %s --set-file configInline=old.yaml` . $.Release.Namespace $.Release.Namespace) -}}
{{- end -}}
{{- end -}}

{{- define "metallb.rejectInline" -}}
{{- $objects := include "metallb.inlineObjects" . -}}
{{- if not $objects -}}
{{- fail (printf "%s is not supported: pools are configured with custom resources. It has no address-pools to convert; remove it from the values" .key) -}}
{{- end -}}
{{- fail (printf "%s is not supported: pools are configured with custom resources. Remove it from the values and install the chart. Then save the converted resources below as pools.yaml and run:\n  kubectl apply -f pools.yaml\n\n%s\n" .key $objects) -}}
{{- end -}}
