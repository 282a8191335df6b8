# Each alert with what makes it fire, and with what must not. Run by PrometheusRulesIT on the rules that the chart renders.
rule_files: [rules.yaml]
evaluation_interval: 30s
tests:
- name: the newest configuration is refused for a while
  interval: 30s
  input_series:
  - series: metallb_k8s_client_config_stale_bool{pod="controller-1"}
    values: 0 1 1 1 1 0
  - series: metallb_k8s_client_config_stale_bool{pod="speaker-1"}
    values: 0 1 1 0 0 0
  - series: metallb_k8s_client_config_loaded_bool{pod="controller-1"}
    values: 1x6
  alert_rule_test:
  - {eval_time: 1m, alertname: MetalLBStaleConfig, exp_alerts: []}
  - eval_time: 2m
    alertname: MetalLBStaleConfig
    exp_alerts:
    - exp_labels: {severity: warning, pod: controller-1}
      exp_annotations:
        summary: The latest pools or advertisements are invalid
        message: 'controller-1 has refused the latest configuration for more than a minute and keeps using the last valid one. What is wrong: kubectl get configurationstates -A'
  - {eval_time: 150s, alertname: MetalLBStaleConfig, exp_alerts: []}
  - {eval_time: 2m, alertname: MetalLBConfigNotLoaded, exp_alerts: []}

- name: no configuration is ever loaded
  interval: 30s
  input_series:
  - series: metallb_k8s_client_config_loaded_bool{pod="speaker-1"}
    values: 0x6
  - series: metallb_k8s_client_config_loaded_bool{pod="speaker-2"}
    values: 0 1x5
  alert_rule_test:
  - {eval_time: 30s, alertname: MetalLBConfigNotLoaded, exp_alerts: []}
  - eval_time: 1m
    alertname: MetalLBConfigNotLoaded
    exp_alerts:
    - exp_labels: {severity: warning, pod: speaker-1}
      exp_annotations:
        summary: No configuration has been loaded
        message: speaker-1 has not loaded any configuration for more than a minute. Its log and kubectl get configurationstates -A say why.

- name: pools fill up, one of them wholly; one has no addresses at all, one has thousands
  interval: 30s
  input_series:
  - series: metallb_allocator_addresses_total{pool="green"}
    values: 20x8
  - series: metallb_allocator_addresses_in_use_total{pool="green"}
    values: 15 16 18 20 20 20 20 19 19
  - series: metallb_allocator_addresses_total{pool="none"}
    values: 0x8
  - series: metallb_allocator_addresses_in_use_total{pool="none"}
    values: 0x8
  - series: metallb_allocator_addresses_total{pool="large"}
    values: 9223372036854775807x8
  - series: metallb_allocator_addresses_in_use_total{pool="large"}
    values: 1000x8
  alert_rule_test:
  - {eval_time: 1m, alertname: MetalLBAddressPoolUsage75Percent, exp_alerts: []}
  - eval_time: 90s
    alertname: MetalLBAddressPoolUsage75Percent
    exp_alerts:
    - exp_labels: {severity: warning, pool: green}
      exp_annotations:
        summary: Pool green is more than 75% full
        message: 100% of the addresses of the pool green are in use.
  - {eval_time: 90s, alertname: MetalLBAddressPoolUsage85Percent, exp_alerts: []}
  - eval_time: 2m
    alertname: MetalLBAddressPoolUsage85Percent
    exp_alerts:
    - exp_labels: {severity: warning, pool: green}
      exp_annotations:
        summary: Pool green is more than 85% full
        message: 100% of the addresses of the pool green are in use.
  - {eval_time: 2m, alertname: MetalLBAddressPoolUsage95Percent, exp_alerts: []}
  - eval_time: 150s
    alertname: MetalLBAddressPoolUsage95Percent
    exp_alerts:
    - exp_labels: {severity: critical, pool: green}
      exp_annotations:
        summary: Pool green is more than 95% full
        message: 100% of the addresses of the pool green are in use.
  - {eval_time: 2m, alertname: MetalLBAddressPoolExhausted, exp_alerts: []}
  - eval_time: 150s
    alertname: MetalLBAddressPoolExhausted
    exp_alerts:
    - exp_labels: {severity: critical, pool: green}
      exp_annotations:
        summary: Pool green has no address left
        message: 'All addresses of the pool green are in use: the next Service that needs one stays pending. Add addresses to the pool, or free some.'
  - {eval_time: 4m, alertname: MetalLBAddressPoolExhausted, exp_alerts: []}

- name: Services wait; a second family that is missing is no reason to wake anybody
  interval: 1m
  input_series:
  - series: metallb_controller_services_pending{reason="exhausted"}
    values: 3x12
  - series: metallb_controller_services_pending{reason="unknownPool"}
    values: 1x5 stale _x6
  - series: metallb_controller_services_pending{reason="secondFamilyMissing"}
    values: 9x12
  alert_rule_test:
  - {eval_time: 9m, alertname: MetalLBServicesPending, exp_alerts: []}
  - eval_time: 11m
    alertname: MetalLBServicesPending
    exp_alerts:
    - exp_labels: {severity: warning, reason: exhausted}
      exp_annotations:
        summary: Services are waiting for an address
        message: '3 Services have waited for an address for more than ten minutes, reason: exhausted. The controller lists them in its log (event "pending"); kubectl describe service says what would help.'

- name: another machine claims an address for a moment
  interval: 30s
  input_series:
  - series: metallb_speaker_address_conflict{ip="198.51.100.7", pod="speaker-1"}
    values: _x2 1 stale _x20
  alert_rule_test:
  - {eval_time: 30s, alertname: MetalLBAddressConflict, exp_alerts: []}
  - eval_time: 4m
    alertname: MetalLBAddressConflict
    exp_alerts:
    - exp_labels: {severity: critical, ip: 198.51.100.7, pod: speaker-1}
      exp_annotations:
        summary: Another machine claims 198.51.100.7
        message: 'A machine that is not a speaker claims 198.51.100.7, which speaker-1 should announce: clients may reach that machine instead. The event AddressConflict of the Service has its MAC address.'
  - {eval_time: 8m, alertname: MetalLBAddressConflict, exp_alerts: []}

- name: a node stands by because the dead one answers; another is started anew
  interval: 1m
  input_series:
  - series: metallb_layer2_split_brains_avoided{pod="speaker-1"}
    values: 0x2 1x20
  - series: metallb_layer2_split_brains_avoided{pod="speaker-2"}
    values: 4x2 0x20
  alert_rule_test:
  - {eval_time: 2m, alertname: MetalLBSplitBrainAvoided, exp_alerts: []}
  - eval_time: 5m
    alertname: MetalLBSplitBrainAvoided
    exp_alerts:
    - exp_labels: {severity: warning, pod: speaker-1}
      exp_annotations:
        summary: Speakers reach each other by ARP or NDP, but not by gossip
        message: speaker-1 did not take over because a node that gossip considers dead still answered. Check what blocks TCP and UDP port 7946 between the nodes.
  - {eval_time: 20m, alertname: MetalLBSplitBrainAvoided, exp_alerts: []}

- name: the last speaker is gone; a controller alone is not enough
  interval: 1m
  input_series:
  - series: metallb_build_info{component="controller", pod="controller-1"}
    values: 1x30
  - series: metallb_build_info{component="speaker", pod="speaker-1"}
    values: 1x5 stale _x30
  alert_rule_test:
  - {eval_time: 5m, alertname: MetalLBNoSpeaker, exp_alerts: []}
  - {eval_time: 10m, alertname: MetalLBNoSpeaker, exp_alerts: []}
  - eval_time: 12m
    alertname: MetalLBNoSpeaker
    exp_alerts:
    - exp_labels: {severity: critical, component: speaker}
      exp_annotations:
        summary: No speaker is scraped
        message: 'No speaker has been scraped for more than five minutes. If none runs, nothing is announced: kubectl get daemonset,pods -A -l app.kubernetes.io/component=speaker'

- name: a BGP session stays down; one that comes back at once is no alert
  interval: 30s
  input_series:
  - series: metallb_bgp_session_up{pod="speaker-1", peer="192.0.2.1:179"}
    values: 1 1 0 0 0 0 0 1 1
  - series: metallb_bgp_session_up{pod="speaker-2", peer="192.0.2.1:179"}
    values: 1 1 1 1 1 1 0 1 1
  alert_rule_test:
  - {eval_time: 1m, alertname: MetalLBBGPSessionDown, exp_alerts: []}
  - eval_time: 3m
    alertname: MetalLBBGPSessionDown
    exp_alerts:
    - exp_labels: {severity: critical, pod: speaker-1, peer: "192.0.2.1:179"}
      exp_annotations:
        summary: A BGP session to 192.0.2.1:179 is down
        message: 'speaker-1 has had no BGP session to 192.0.2.1:179 for more than a minute. Why, and what to change: kubectl get bgpsessionstates -A'
  - {eval_time: 4m, alertname: MetalLBBGPSessionDown, exp_alerts: []}
