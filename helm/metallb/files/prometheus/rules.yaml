# The alerts, as promtool and Prometheus read them; the PrometheusRule of the chart is made from this file and from the values below
# prometheus.prometheusRule. Their names down to MetalLBBGPSessionDown are MetalLB's.
groups:
- name: metallb.rules
  rules:
  - alert: MetalLBStaleConfig
    expr: metallb_k8s_client_config_stale_bool == 1
    for: 1m
    labels:
      severity: warning
    annotations:
      summary: The latest pools or advertisements are invalid
      message: '{{ $labels.pod }} has refused the latest configuration for more than a minute and keeps using the last valid one. What is wrong: kubectl get configurationstates -A'
  - alert: MetalLBConfigNotLoaded
    expr: metallb_k8s_client_config_loaded_bool == 0
    for: 1m
    labels:
      severity: warning
    annotations:
      summary: No configuration has been loaded
      message: '{{ $labels.pod }} has not loaded any configuration for more than a minute. Its log and kubectl get configurationstates -A say why.'
  - alert: MetalLBAddressPoolExhausted
    expr: metallb_allocator_addresses_in_use_total{pool!~""} >= metallb_allocator_addresses_total > 0
    for: 1m
    labels:
      severity: critical
    annotations:
      summary: 'Pool {{ $labels.pool }} has no address left'
      message: 'All addresses of the pool {{ $labels.pool }} are in use: the next Service that needs one stays pending. Add addresses to the pool, or free some.'
  - alert: MetalLBAddressPoolUsage75Percent
    expr: metallb_allocator_addresses_in_use_total{pool!~""} / metallb_allocator_addresses_total * 100 > 75
    for: 1m
    labels:
      severity: warning
    annotations:
      summary: 'Pool {{ $labels.pool }} is more than 75% full'
      message: '{{ $value | printf "%.0f" }}% of the addresses of the pool {{ $labels.pool }} are in use.'
  - alert: MetalLBAddressPoolUsage85Percent
    expr: metallb_allocator_addresses_in_use_total{pool!~""} / metallb_allocator_addresses_total * 100 > 85
    for: 1m
    labels:
      severity: warning
    annotations:
      summary: 'Pool {{ $labels.pool }} is more than 85% full'
      message: '{{ $value | printf "%.0f" }}% of the addresses of the pool {{ $labels.pool }} are in use.'
  - alert: MetalLBAddressPoolUsage95Percent
    expr: metallb_allocator_addresses_in_use_total{pool!~""} / metallb_allocator_addresses_total * 100 > 95
    for: 1m
    labels:
      severity: critical
    annotations:
      summary: 'Pool {{ $labels.pool }} is more than 95% full'
      message: '{{ $value | printf "%.0f" }}% of the addresses of the pool {{ $labels.pool }} are in use.'
  - alert: MetalLBBGPSessionDown
    expr: metallb_bgp_session_up == 0
    for: 1m
    labels:
      severity: critical
    annotations:
      summary: 'A BGP session to {{ $labels.peer }} is down'
      message: '{{ $labels.pod }} has had no BGP session to {{ $labels.peer }} for more than a minute. Why, and what to change: kubectl get bgpsessionstates -A'
  - alert: MetalLBServicesPending
    expr: metallb_controller_services_pending{reason!="secondFamilyMissing"} > 0
    for: 10m
    labels:
      severity: warning
    annotations:
      summary: Services are waiting for an address
      message: '{{ $value }} Services have waited for an address for more than ten minutes, reason: {{ $labels.reason }}. The controller lists them in its log (event "pending"); kubectl describe service says what would help.'
  - alert: MetalLBAddressConflict
    expr: max_over_time(metallb_speaker_address_conflict[5m]) == 1
    labels:
      severity: critical
    annotations:
      summary: 'Another machine claims {{ $labels.ip }}'
      message: 'A machine that is not a speaker claims {{ $labels.ip }}, which {{ $labels.pod }} should announce: clients may reach that machine instead. The event AddressConflict of the Service has its MAC address.'
  - alert: MetalLBSplitBrainAvoided
    expr: increase(metallb_layer2_split_brains_avoided[10m]) > 0
    labels:
      severity: warning
    annotations:
      summary: Speakers reach each other by ARP or NDP, but not by gossip
      message: '{{ $labels.pod }} did not take over because a node that gossip considers dead still answered. Check what blocks TCP and UDP port 7946 between the nodes.'
  - alert: MetalLBNoSpeaker
    expr: absent(metallb_build_info{component="speaker"})
    for: 5m
    labels:
      severity: critical
    annotations:
      summary: No speaker is scraped
      message: 'No speaker has been scraped for more than five minutes. If none runs, nothing is announced: kubectl get daemonset,pods -A -l app.kubernetes.io/component=speaker'
