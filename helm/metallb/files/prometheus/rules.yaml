# Alerting rules in the format that Prometheus and promtool read. The chart builds its PrometheusRule from this file and
# the prometheus.prometheusRule values. The alerts up to MetalLBBGPSessionDown have the same names as MetalLB's.
groups:
- name: metallb.rules
  rules:
  - alert: MetalLBStaleConfig
    expr: metallb_k8s_client_config_stale_bool == 1
    for: 1m
    labels:
      severity: warning
    annotations:
      summary: The latest configuration is invalid
      message: '{{ $labels.pod }} has been rejecting an invalid configuration object for more than a minute. To see the error, run: kubectl get configurationstates -A'
  - alert: MetalLBConfigNotLoaded
    expr: metallb_k8s_client_config_loaded_bool == 0
    for: 1m
    labels:
      severity: warning
    annotations:
      summary: No valid configuration has been loaded
      message: '{{ $labels.pod }} has not loaded a fully valid configuration since it started. Check its log and the output of kubectl get configurationstates -A.'
  - alert: MetalLBAddressPoolExhausted
    expr: |-
      label_replace(metallb_allocator_ipv4_addresses_in_use_total{pool!~""} >= metallb_allocator_ipv4_addresses_total > 0, "family", "IPv4", "", "")
      or
      label_replace(metallb_allocator_ipv6_addresses_in_use_total{pool!~""} >= metallb_allocator_ipv6_addresses_total > 0, "family", "IPv6", "", "")
    for: 1m
    labels:
      severity: critical
    annotations:
      summary: 'Pool {{ $labels.pool }} is exhausted'
      message: 'All {{ $labels.family }} addresses in pool {{ $labels.pool }} are in use, so new Services that need one will stay pending. Add addresses to the pool, or delete unused Services.'
  - alert: MetalLBAddressPoolUsage75Percent
    expr: |-
      label_replace(metallb_allocator_ipv4_addresses_in_use_total{pool!~""} / metallb_allocator_ipv4_addresses_total * 100 > 75, "family", "IPv4", "", "")
      or
      label_replace(metallb_allocator_ipv6_addresses_in_use_total{pool!~""} / metallb_allocator_ipv6_addresses_total * 100 > 75, "family", "IPv6", "", "")
    for: 1m
    labels:
      severity: warning
    annotations:
      summary: 'Pool {{ $labels.pool }} is more than 75% full'
      message: '{{ $value | printf "%.0f" }}% of the {{ $labels.family }} addresses in pool {{ $labels.pool }} are in use.'
  - alert: MetalLBAddressPoolUsage85Percent
    expr: |-
      label_replace(metallb_allocator_ipv4_addresses_in_use_total{pool!~""} / metallb_allocator_ipv4_addresses_total * 100 > 85, "family", "IPv4", "", "")
      or
      label_replace(metallb_allocator_ipv6_addresses_in_use_total{pool!~""} / metallb_allocator_ipv6_addresses_total * 100 > 85, "family", "IPv6", "", "")
    for: 1m
    labels:
      severity: warning
    annotations:
      summary: 'Pool {{ $labels.pool }} is more than 85% full'
      message: '{{ $value | printf "%.0f" }}% of the {{ $labels.family }} addresses in pool {{ $labels.pool }} are in use.'
  - alert: MetalLBAddressPoolUsage95Percent
    expr: |-
      label_replace(metallb_allocator_ipv4_addresses_in_use_total{pool!~""} / metallb_allocator_ipv4_addresses_total * 100 > 95, "family", "IPv4", "", "")
      or
      label_replace(metallb_allocator_ipv6_addresses_in_use_total{pool!~""} / metallb_allocator_ipv6_addresses_total * 100 > 95, "family", "IPv6", "", "")
    for: 1m
    labels:
      severity: critical
    annotations:
      summary: 'Pool {{ $labels.pool }} is more than 95% full'
      message: '{{ $value | printf "%.0f" }}% of the {{ $labels.family }} addresses in pool {{ $labels.pool }} are in use.'
  - alert: MetalLBBGPSessionDown
    expr: metallb_bgp_session_up == 0
    for: 1m
    labels:
      severity: critical
    annotations:
      summary: 'A BGP session to {{ $labels.peer }} is down'
      message: '{{ $labels.pod }} has had no BGP session to {{ $labels.peer }} for more than a minute. To see the cause and a suggested fix, run: kubectl get bgpsessionstates -A'
  - alert: MetalLBServicesPending
    expr: metallb_controller_services_pending{reason!="secondFamilyMissing"} > 0
    for: 10m
    labels:
      severity: warning
    annotations:
      summary: Services are waiting for an external IP
      message: '{{ $value }} Services have been waiting for an external IP for more than 10 minutes (reason: {{ $labels.reason }}). The controller lists them in its log (event "pending"). Run kubectl describe service on one of them for a suggested fix.'
  - alert: MetalLBAddressConflict
    expr: max_over_time(metallb_speaker_address_conflict[5m]) == 1
    labels:
      severity: critical
    annotations:
      summary: 'Another host claims {{ $labels.ip }}'
      message: 'Another host, or a node outside the gossip group, claims {{ $labels.ip }}, which {{ $labels.pod }} should announce. Clients may reach that host instead of the Service. To identify it, run: kubectl metallb why {{ $labels.ip }}'
  - alert: MetalLBSplitBrainAvoided
    expr: increase(metallb_layer2_split_brains_avoided[10m]) > 0
    labels:
      severity: warning
    annotations:
      summary: Gossip is failing between speakers that are running
      message: '{{ $labels.pod }} did not take over an IP because a node that gossip declared dead still sends signed proof frames. Check the cable or the VPN between the nodes, and that the gossip port (7946 by default) is open for TCP and UDP.'
  - alert: MetalLBStaleCache
    expr: metallb_k8s_client_cache_stale_bool == 1
    for: 2m
    labels:
      severity: warning
    annotations:
      summary: A component is disconnected from the API server
      message: '{{ $labels.pod }} has been unable to watch the API server for more than 2 minutes. It keeps working from its caches, but does not see new or changed Services. To find the cause, search its log for cachesStale.'
  - alert: MetalLBProblem
    expr: max by (namespace, code) (metallb_controller_problems{severity="error"}) > 0
    for: 10m
    labels:
      severity: warning
    annotations:
      summary: 'The controller reports the error {{ $labels.code }}'
      message: 'The error {{ $labels.code }} has lasted for more than 10 minutes. To see the cause and a suggested fix, run: kubectl metallb doctor'
  - alert: MetalLBNoSpeaker
    expr: absent(metallb_build_info{component="speaker"})
    for: 5m
    labels:
      severity: critical
    annotations:
      summary: Prometheus is not scraping any speaker
      message: 'No speaker has been scraped for more than 5 minutes. If no speaker is running, no IP is announced. To check, run: kubectl get daemonset,pods -A -l app.kubernetes.io/component=speaker'
  - alert: MetalLBNoController
    expr: absent(metallb_build_info{component="controller"})
    for: 2m
    labels:
      severity: critical
    annotations:
      summary: Prometheus is not scraping any controller
      message: 'No controller has been scraped for more than 2 minutes. Without a controller, new Services get no IP, and the alerts for unannounced IPs and pools cannot fire. To check, run: kubectl get deployment,pods -A -l app.kubernetes.io/component=controller'
  - alert: MetalLBIPNotAnnounced
    expr: |-
      max by (namespace, pool, service, ip) (metallb_controller_ip_has_endpoints{pool!~""}) == 1
      unless on (ip)
      (
        metallb_speaker_announced
        unless on (ip, node, protocol) metallb_speaker_route_unsent
        unless on (ip, protocol) metallb_controller_ip_unreachable
      )
    for: 1m
    labels:
      severity: critical
    annotations:
      summary: 'No speaker announces {{ $labels.ip }}'
      message: 'The Service with the IP {{ $labels.ip }} has a ready endpoint, but no speaker that Prometheus scrapes has announced the IP on its network for more than a minute. To see the cause and a suggested fix, run: kubectl metallb why {{ $labels.ip }}'
