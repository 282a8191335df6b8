# Cases in which each alert must and must not fire. PrometheusRulesIT runs them against the chart's rendered rules.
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
        summary: The latest configuration is invalid
        message: 'controller-1 has been rejecting an invalid configuration object for more than a minute. To see the error, run: kubectl get configurationstates -A'
  - {eval_time: 150s, alertname: MetalLBStaleConfig, exp_alerts: []}
  - {eval_time: 2m, alertname: MetalLBConfigNotLoaded, exp_alerts: []}

- name: one speaker stays disconnected from the API server, and the controller recovers
  interval: 30s
  input_series:
  - series: metallb_k8s_client_cache_stale_bool{pod="speaker-1"}
    values: 0 1 1 1 1 1 1 0
  - series: metallb_k8s_client_cache_stale_bool{pod="controller-1"}
    values: 0 1 1 1 0 0 0 0
  alert_rule_test:
  - {eval_time: 2m, alertname: MetalLBStaleCache, exp_alerts: []}
  - eval_time: 3m
    alertname: MetalLBStaleCache
    exp_alerts:
    - exp_labels: {severity: warning, pod: speaker-1}
      exp_annotations:
        summary: A component is disconnected from the API server
        message: 'speaker-1 has been unable to watch the API server for more than 2 minutes. It keeps working from its caches, but does not see new or changed Services. To find the cause, search its log for cachesStale.'
  - {eval_time: 210s, alertname: MetalLBStaleCache, exp_alerts: []}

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
        summary: No valid configuration has been loaded
        message: speaker-1 has not loaded a fully valid configuration since it started. Check its log and the output of kubectl get configurationstates -A.

- name: the IPv4 range of a dual-stack pool fills up; another pool has no addresses at all
  interval: 30s
  input_series:
  - series: metallb_allocator_ipv4_addresses_total{pool="green"}
    values: 20x8
  - series: metallb_allocator_ipv4_addresses_in_use_total{pool="green"}
    values: 15 16 18 20 20 20 20 19 19
  - series: metallb_allocator_ipv4_addresses_total{pool="none"}
    values: 0x8
  - series: metallb_allocator_ipv4_addresses_in_use_total{pool="none"}
    values: 0x8
  - series: metallb_allocator_ipv6_addresses_total{pool="green"}
    values: 9223372036854775807x8
  - series: metallb_allocator_ipv6_addresses_in_use_total{pool="green"}
    values: 1000x8
  alert_rule_test:
  - {eval_time: 1m, alertname: MetalLBAddressPoolUsage75Percent, exp_alerts: []}
  - eval_time: 90s
    alertname: MetalLBAddressPoolUsage75Percent
    exp_alerts:
    - exp_labels: {severity: warning, pool: green, family: IPv4}
      exp_annotations:
        summary: Pool green is more than 75% full
        message: 100% of the IPv4 addresses in pool green are in use.
  - {eval_time: 90s, alertname: MetalLBAddressPoolUsage85Percent, exp_alerts: []}
  - eval_time: 2m
    alertname: MetalLBAddressPoolUsage85Percent
    exp_alerts:
    - exp_labels: {severity: warning, pool: green, family: IPv4}
      exp_annotations:
        summary: Pool green is more than 85% full
        message: 100% of the IPv4 addresses in pool green are in use.
  - {eval_time: 2m, alertname: MetalLBAddressPoolUsage95Percent, exp_alerts: []}
  - eval_time: 150s
    alertname: MetalLBAddressPoolUsage95Percent
    exp_alerts:
    - exp_labels: {severity: critical, pool: green, family: IPv4}
      exp_annotations:
        summary: Pool green is more than 95% full
        message: 100% of the IPv4 addresses in pool green are in use.
  - {eval_time: 2m, alertname: MetalLBAddressPoolExhausted, exp_alerts: []}
  - eval_time: 150s
    alertname: MetalLBAddressPoolExhausted
    exp_alerts:
    - exp_labels: {severity: critical, pool: green, family: IPv4}
      exp_annotations:
        summary: Pool green is exhausted
        message: 'All IPv4 addresses in pool green are in use, so new Services that need one will stay pending. Add addresses to the pool, or delete unused Services.'
  - {eval_time: 4m, alertname: MetalLBAddressPoolExhausted, exp_alerts: []}

- name: A lasting error fires once for all controller replicas, and a warning does not fire
  interval: 1m
  input_series:
  - series: metallb_controller_problems{code="no-interface",severity="error",pod="controller-1"}
    values: 1x12
  - series: metallb_controller_problems{code="no-interface",severity="error",pod="controller-2"}
    values: 1x12
  - series: metallb_controller_problems{code="unknown-pool",severity="warning",pod="controller-1"}
    values: 1x12
  alert_rule_test:
  - {eval_time: 9m, alertname: MetalLBProblem, exp_alerts: []}
  - eval_time: 11m
    alertname: MetalLBProblem
    exp_alerts:
    - exp_labels: {severity: warning, code: no-interface}
      exp_annotations:
        summary: The controller reports the error no-interface
        message: 'The error no-interface has lasted for more than 10 minutes. To see the cause and a suggested fix, run: kubectl metallb doctor'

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
        summary: Services are waiting for an external IP
        message: '3 Services have been waiting for an external IP for more than 10 minutes (reason: exhausted). The controller lists them in its log (event "pending"). Run kubectl describe service on one of them for a suggested fix.'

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
        summary: Another host claims 198.51.100.7
        message: 'Another host, or a node outside the gossip group, claims 198.51.100.7, which speaker-1 should announce. Clients may reach that host instead of the Service. To identify it, run: kubectl metallb why 198.51.100.7'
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
        summary: Gossip is failing between speakers that are running
        message: speaker-1 did not take over an IP because a node that gossip declared dead still sends signed proof frames. Check the cable or the VPN between the nodes, and that the gossip port (7946 by default) is open for TCP and UDP.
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
        summary: Prometheus is not scraping any speaker
        message: 'No speaker has been scraped for more than 5 minutes. If no speaker is running, no IP is announced. To check, run: kubectl get daemonset,pods -A -l app.kubernetes.io/component=speaker'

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
        message: 'speaker-1 has had no BGP session to 192.0.2.1:179 for more than a minute. To see the cause and a suggested fix, run: kubectl get bgpsessionstates -A'
  - {eval_time: 4m, alertname: MetalLBBGPSessionDown, exp_alerts: []}

- name: the IPv6 range of a pool is exhausted
  interval: 30s
  input_series:
  - series: metallb_allocator_ipv6_addresses_total{pool="small"}
    values: 4x4
  - series: metallb_allocator_ipv6_addresses_in_use_total{pool="small"}
    values: 4x4
  alert_rule_test:
  - eval_time: 1m
    alertname: MetalLBAddressPoolExhausted
    exp_alerts:
    - exp_labels: {severity: critical, pool: small, family: IPv6}
      exp_annotations:
        summary: Pool small is exhausted
        message: 'All IPv6 addresses in pool small are in use, so new Services that need one will stay pending. Add addresses to the pool, or delete unused Services.'

- name: the controller is replaced within 90 seconds, and later stops; a speaker alone is not enough
  interval: 30s
  input_series:
  - series: metallb_build_info{component="controller", pod="controller-1", job="metallb"}
    values: 1 stale
  - series: metallb_build_info{component="controller", pod="controller-2", job="metallb-controller-monitor-service"}
    values: _x4 1 1 stale
  - series: metallb_build_info{component="speaker", pod="speaker-1", job="metallb"}
    values: 1x12
  alert_rule_test:
  - {eval_time: 90s, alertname: MetalLBNoController, exp_alerts: []}
  - {eval_time: 150s, alertname: MetalLBNoController, exp_alerts: []}
  - eval_time: 5m
    alertname: MetalLBNoController
    exp_alerts:
    - exp_labels: {severity: critical, component: controller}
      exp_annotations:
        summary: Prometheus is not scraping any controller
        message: 'No controller has been scraped for more than 2 minutes. Without a controller, new Services get no IP, and the alerts for unannounced IPs and pools cannot fire. To check, run: kubectl get deployment,pods -A -l app.kubernetes.io/component=controller'

- name: all speakers stop; one alert covers both controller replicas and both job names
  interval: 30s
  input_series:
  - series: metallb_controller_ip_has_endpoints{namespace="lb", pool="lan", service="shop/web", ip="192.0.2.1", job="metallb"}
    values: 1x8
  - series: metallb_controller_ip_has_endpoints{namespace="lb", pool="lan", service="shop/web", ip="192.0.2.1", job="metallb-controller-monitor-service"}
    values: 1x8
  - series: metallb_controller_ip_has_endpoints{namespace="lb", pool="lan", service="shop/idle", ip="192.0.2.2", job="metallb"}
    values: 0x8
  - series: metallb_speaker_announced{ip="192.0.2.1", node="a", protocol="layer2", job="metallb", pod="speaker-a"}
    values: 1 stale _x3 1x3
  alert_rule_test:
  - {eval_time: 1m, alertname: MetalLBIPNotAnnounced, exp_alerts: []}
  - eval_time: 90s
    alertname: MetalLBIPNotAnnounced
    exp_alerts:
    - exp_labels: {severity: critical, namespace: lb, pool: lan, service: shop/web, ip: "192.0.2.1"}
      exp_annotations:
        summary: 'No speaker announces 192.0.2.1'
        message: 'The Service with the IP 192.0.2.1 has a ready endpoint, but no speaker that Prometheus scrapes has announced the IP on its network for more than a minute. To see the cause and a suggested fix, run: kubectl metallb why 192.0.2.1'
  - {eval_time: 150s, alertname: MetalLBIPNotAnnounced, exp_alerts: []}

- name: one IP of a dual-stack Service has no BGP route on any node, and the other has one on a single node
  interval: 30s
  input_series:
  - series: metallb_controller_ip_has_endpoints{namespace="lb", pool="lan", service="shop/web", ip="192.0.2.1", job="metallb"}
    values: 1x4
  - series: metallb_controller_ip_has_endpoints{namespace="lb", pool="lan", service="shop/web", ip="2001:db8::1", job="metallb"}
    values: 1x4
  - series: metallb_speaker_announced{ip="192.0.2.1", node="a", protocol="bgp", job="metallb", pod="speaker-a"}
    values: 1x4
  - series: metallb_speaker_announced{ip="192.0.2.1", node="b", protocol="bgp", job="metallb", pod="speaker-b"}
    values: 1x4
  - series: metallb_speaker_route_unsent{ip="192.0.2.1", node="b", protocol="bgp", job="metallb", pod="speaker-b"}
    values: 1x4
  - series: metallb_speaker_announced{ip="2001:db8::1", node="a", protocol="bgp", job="metallb", pod="speaker-a"}
    values: 1x4
  - series: metallb_speaker_route_unsent{ip="2001:db8::1", node="a", protocol="bgp", job="metallb", pod="speaker-a"}
    values: 1x4
  alert_rule_test:
  - eval_time: 1m
    alertname: MetalLBIPNotAnnounced
    exp_alerts:
    - exp_labels: {severity: critical, namespace: lb, pool: lan, service: shop/web, ip: "2001:db8::1"}
      exp_annotations:
        summary: 'No speaker announces 2001:db8::1'
        message: 'The Service with the IP 2001:db8::1 has a ready endpoint, but no speaker that Prometheus scrapes has announced the IP on its network for more than a minute. To see the cause and a suggested fix, run: kubectl metallb why 2001:db8::1'

- name: no node reaches the clients' network, and only one of two IPs also has a BGP route
  interval: 30s
  input_series:
  - {series: 'metallb_controller_ip_has_endpoints{pool="lan", service="shop/web", ip="192.0.2.1"}', values: 1x4}
  - {series: 'metallb_controller_ip_has_endpoints{pool="lan", service="shop/api", ip="192.0.2.2"}', values: 1x4}
  - {series: 'metallb_controller_ip_unreachable{ip="192.0.2.1", protocol="layer2"}', values: 1x4}
  - {series: 'metallb_controller_ip_unreachable{ip="192.0.2.2", protocol="layer2"}', values: 1x4}
  - {series: 'metallb_speaker_announced{ip="192.0.2.1", node="a", protocol="layer2"}', values: 1x4}
  - {series: 'metallb_speaker_announced{ip="192.0.2.2", node="a", protocol="layer2"}', values: 1x4}
  - {series: 'metallb_speaker_announced{ip="192.0.2.2", node="a", protocol="bgp"}', values: 1x4}
  promql_expr_test:
  - expr: count by (ip) (ALERTS{alertname="MetalLBIPNotAnnounced", alertstate="firing"})
    eval_time: 90s
    exp_samples: [{labels: '{ip="192.0.2.1"}', value: 1}]

- name: a rolling update, a drain and scaling to zero each leave short gaps between scrapes, one after another
  interval: 30s
  input_series:
  - series: metallb_controller_ip_has_endpoints{namespace="lb", pool="lan", service="shop/upgraded", ip="192.0.2.1", job="metallb"}
    values: 1x8
  - series: metallb_speaker_announced{ip="192.0.2.1", node="a", protocol="layer2", job="metallb", pod="speaker-a"}
    values: 1 stale _ _ _ 1x3
  - series: metallb_speaker_announced{ip="192.0.2.1", node="a", protocol="layer2", job="metallb", pod="speaker-b"}
    values: _ _ 1 1 stale
  - series: metallb_controller_ip_has_endpoints{namespace="lb", pool="lan", service="shop/drained", ip="192.0.2.2", job="metallb"}
    values: 1x8
  - series: metallb_speaker_announced{ip="192.0.2.2", node="b", protocol="layer2", job="metallb", pod="speaker-b"}
    values: 1 1 stale
  - series: metallb_speaker_announced{ip="192.0.2.2", node="c", protocol="layer2", job="metallb", pod="speaker-c"}
    values: _x4 1x4
  - series: metallb_controller_ip_has_endpoints{namespace="lb", pool="lan", service="shop/scaled", ip="192.0.2.3", job="metallb"}
    values: 1 1 1 1 0x4
  - series: metallb_speaker_announced{ip="192.0.2.3", node="c", protocol="layer2", job="metallb", pod="speaker-c"}
    values: 1 1 1 stale
  promql_expr_test:
  - expr: count(max_over_time(ALERTS{alertname="MetalLBIPNotAnnounced", alertstate="pending"}[5m]))
    eval_time: 4m
    exp_samples: [{value: 3}]
  - expr: max_over_time(ALERTS{alertname="MetalLBIPNotAnnounced", alertstate="firing"}[5m])
    eval_time: 4m
    exp_samples: []
