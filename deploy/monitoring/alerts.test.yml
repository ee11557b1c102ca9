# Each alert is checked while pending and when firing, beside series that must not raise it.
rule_files: [alerts.yml]
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series:
      - {series: 'mesohub_newest_observation_age_seconds{job="mesohub", instance="a", network="stopped"}', values: 7300+0x70}
      - {series: 'mesohub_newest_observation_age_seconds{job="mesohub", instance="b", network="stopped"}', values: NaN NaN NaN NaN NaN NaN NaN NaN NaN}
      - {series: 'mesohub_newest_observation_age_seconds{job="mesohub", instance="a", network="lagging-replica"}', values: 9000+0x70}
      - {series: 'mesohub_newest_observation_age_seconds{job="mesohub", instance="b", network="lagging-replica"}', values: 60+0x70}
      - {series: 'mesohub_newest_observation_age_seconds{job="mesohub", instance="a", network="live"}', values: 7100+0x70}
      - {series: 'mesohub_newest_observation_age_seconds{job="mesohub", instance="a", network="archive"}', values: 700000+0x70}
    alert_rule_test:
      - {alertname: MesohubNetworkStale, eval_time: 4m, exp_alerts: []}
      - alertname: MesohubNetworkStale
        eval_time: 7m
        exp_alerts:
          - exp_labels: {severity: critical, job: mesohub, network: stopped}
            exp_annotations: {summary: "Network stopped has no observation from the last 2 hours. Check its feed."}
  - interval: 1m
    input_series:
      - {series: 'mesohub_newest_observation_omitted_networks{job="mesohub", instance="a"}', values: 1+0x70}
      - {series: 'mesohub_newest_observation_omitted_networks{job="mesohub", instance="b"}', values: 0+0x70}
      - {series: 'mesohub_newest_observation_omitted_networks{job="mesohub-2", instance="a"}', values: 0+0x70}
    alert_rule_test:
      - {alertname: MesohubNetworksUnmonitored, eval_time: 14m, exp_alerts: []}
      - alertname: MesohubNetworksUnmonitored
        eval_time: 17m
        exp_alerts:
          - exp_labels: {severity: warning, job: mesohub}
            exp_annotations: {summary: "mesohub has over 1,000 networks, and the oldest are not monitored. Look for wrong network names."}
  - interval: 1m
    input_series:
      - {series: 'mesohub_put_rows_total{job="mesohub", instance="a", outcome="rejected"}', values: 0+6x70}
      - {series: 'mesohub_put_rows_total{job="mesohub", instance="b", outcome="rejected"}', values: 0+4x70}
      - {series: 'mesohub_put_rows_total{job="mesohub", instance="a", outcome="stored"}', values: 0+94x70}
      - {series: 'mesohub_put_rows_total{job="mesohub", instance="b", outcome="stored"}', values: 0+96x70}
    alert_rule_test:
      - {alertname: MesohubRowsRejected, eval_time: 14m, exp_alerts: []}
      - alertname: MesohubRowsRejected
        eval_time: 17m
        exp_alerts:
          - exp_labels: {severity: warning, job: mesohub, instance: a}
            exp_annotations: {summary: "a rejects over 5% of the rows put. Run mesohub get --rejects."}
  - interval: 1m
    input_series:
      - {series: 'mesohub_alerts_failing_destinations{job="mesohub", instance="a"}', values: 1+0x70}
      - {series: 'mesohub_alerts_problems{job="mesohub", instance="a"}', values: 0+0x70}
      - {series: 'mesohub_alerts_failing_destinations{job="mesohub-2", instance="a"}', values: 0+0x70}
      - {series: 'mesohub_alerts_problems{job="mesohub-2", instance="a"}', values: 0+0x70}
    alert_rule_test:
      - {alertname: MesohubAlertsUndelivered, eval_time: 14m, exp_alerts: []}
      - alertname: MesohubAlertsUndelivered
        eval_time: 17m
        exp_alerts:
          - exp_labels: {severity: warning, job: mesohub}
            exp_annotations: {summary: "mesohub cannot evaluate or deliver station alerts. Run mesohub alerts."}
  - interval: 1m
    input_series:
      - {series: 'mesohub_delivery_failing{job="mesohub", instance="a", delivery="nws"}', values: 1+0x70}
      - {series: 'mesohub_delivery_failing{job="mesohub", instance="a", delivery="farm"}', values: 0+0x70}
    alert_rule_test:
      - {alertname: MesohubDeliveryFailing, eval_time: 14m, exp_alerts: []}
      - alertname: MesohubDeliveryFailing
        eval_time: 17m
        exp_alerts:
          - exp_labels: {severity: warning, job: mesohub, delivery: nws}
            exp_annotations: {summary: "mesohub cannot send the delivery nws. Run mesohub deliver list."}
  - interval: 1m
    input_series:
      - {series: 'mesohub_damage_missing_chunks{job="mesohub", instance="a"}', values: 0+0x70}
      - {series: 'mesohub_damage_corrupt_chunks{job="mesohub", instance="a"}', values: 1+0x70}
      - {series: 'mesohub_damage_missing_chunks{job="mesohub-2", instance="a"}', values: 0+0x70}
      - {series: 'mesohub_damage_corrupt_chunks{job="mesohub-2", instance="a"}', values: 0+0x70}
    alert_rule_test:
      - {alertname: MesohubChunksLost, eval_time: 1m, exp_alerts: []}
      - alertname: MesohubChunksLost
        eval_time: 4m
        exp_alerts:
          - exp_labels: {severity: critical, job: mesohub}
            exp_annotations: {summary: "mesohub has lost chunks. Run mesohub repair."}
  - interval: 1m
    input_series:
      - {series: 'mesohub_set_aside_logs{job="mesohub", instance="a"}', values: 1+0x70}
      - {series: 'mesohub_set_aside_logs{job="mesohub", instance="b"}', values: 0+0x70}
    alert_rule_test:
      - {alertname: MesohubCommitsSetAside, eval_time: 1m, exp_alerts: []}
      - alertname: MesohubCommitsSetAside
        eval_time: 4m
        exp_alerts:
          - exp_labels: {severity: critical, job: mesohub, instance: a}
            exp_annotations: {summary: "a has set commits aside. See docs/operations/recovery.md."}
  - interval: 1m
    input_series:
      - {series: 'mesohub_repair_under_replicated_chunks{job="mesohub", instance="a"}', values: 3+0x70}
      - {series: 'mesohub_repair_under_replicated_chunks{job="mesohub", instance="b"}', values: 3+0x70}
      - {series: 'mesohub_raft_is_leader{job="mesohub", instance="a"}', values: 1+0x70}
      - {series: 'mesohub_raft_is_leader{job="mesohub", instance="b"}', values: 0+0x70}
    alert_rule_test:
      - {alertname: MesohubUnderReplicated, eval_time: 29m, exp_alerts: []}
      - alertname: MesohubUnderReplicated
        eval_time: 32m
        exp_alerts:
          - exp_labels: {severity: warning, job: mesohub, instance: a}
            exp_annotations: {summary: "mesohub has under-replicated chunks. Run mesohub status."}
  - interval: 1m
    input_series:
      - {series: 'up{job="mesohub", instance="a"}', values: 0+0x70}
      - {series: 'up{job="mesohub", instance="b"}', values: 1+0x70}
      - {series: 'up{job="other", instance="a"}', values: 0+0x70}
    alert_rule_test:
      - {alertname: MesohubNodeDown, eval_time: 1m, exp_alerts: []}
      - alertname: MesohubNodeDown
        eval_time: 4m
        exp_alerts:
          - exp_labels: {severity: critical, job: mesohub, instance: a}
            exp_annotations: {summary: "a cannot be scraped. Check the service and its log."}
  - interval: 1m
    input_series:
      - {series: 'up{job="other", instance="a"}', values: 1+0x70}
    alert_rule_test:
      - {alertname: MesohubNotScraped, eval_time: 4m, exp_alerts: []}
      - alertname: MesohubNotScraped
        eval_time: 7m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "No scrape job has a name that starts with mesohub. Check prometheus.yml."}
  - interval: 1m
    input_series:
      - {series: 'mesohub_raft_is_leader{job="mesohub", instance="a"}', values: 0+0x70}
      - {series: 'mesohub_raft_is_leader{job="mesohub", instance="b"}', values: 0+0x70}
      - {series: 'mesohub_raft_is_leader{job="mesohub-2", instance="a"}', values: 0+0x70}
      - {series: 'mesohub_raft_is_leader{job="mesohub-2", instance="b"}', values: 1+0x70}
    alert_rule_test:
      - {alertname: MesohubNoLeader, eval_time: 0m, exp_alerts: []}
      - alertname: MesohubNoLeader
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: critical, job: mesohub}
            exp_annotations: {summary: "mesohub has no leader. Bring up a majority of its members."}
  - interval: 1m
    input_series:
      - {series: 'mesohub_raft_term{job="mesohub", instance="a"}', values: 1+1x70}
      - {series: 'mesohub_raft_term{job="mesohub-2", instance="a"}', values: 1 2 3 4+0x70}
    alert_rule_test:
      - {alertname: MesohubFrequentElections, eval_time: 9m, exp_alerts: []}
      - alertname: MesohubFrequentElections
        eval_time: 17m
        exp_alerts:
          - exp_labels: {severity: warning, job: mesohub}
            exp_annotations: {summary: "mesohub keeps electing leaders. Check its network, disks and load."}
  - interval: 1m
    input_series:
      - {series: 'mesohub_bus_up{job="mesohub", instance="a", member="c"}', values: 0+0x70}
      - {series: 'mesohub_bus_up{job="mesohub", instance="b", member="c"}', values: 1+0x70}
      - {series: 'mesohub_bus_up{job="mesohub", instance="a", member="b"}', values: 1+0x70}
    alert_rule_test:
      - {alertname: MesohubMemberUnreachable, eval_time: 4m, exp_alerts: []}
      - alertname: MesohubMemberUnreachable
        eval_time: 7m
        exp_alerts:
          - exp_labels: {severity: warning, job: mesohub, member: c}
            exp_annotations: {summary: "Not all members reach c. Check it and its cluster ports."}
  - interval: 1m
    input_series:
      - {series: 'mesohub_raft_log_unhealthy{job="mesohub", instance="a"}', values: 1+0x70}
      - {series: 'mesohub_raft_log_unhealthy{job="mesohub", instance="b"}', values: 0+0x70}
    alert_rule_test:
      - {alertname: MesohubLogUnhealthy, eval_time: 1m, exp_alerts: []}
      - alertname: MesohubLogUnhealthy
        eval_time: 4m
        exp_alerts:
          - exp_labels: {severity: critical, job: mesohub, instance: a}
            exp_annotations: {summary: "The Raft log of a is unhealthy. /health/ready has the reason."}
  - interval: 1m
    input_series:
      - {series: 'mesohub_member_clock_ahead_seconds{job="mesohub", instance="a"}', values: -3+0x70}
      - {series: 'mesohub_member_clock_ahead_seconds{job="mesohub-2", instance="a"}', values: 1+0x70}
    alert_rule_test:
      - {alertname: MesohubClockSkew, eval_time: 9m, exp_alerts: []}
      - alertname: MesohubClockSkew
        eval_time: 12m
        exp_alerts:
          - exp_labels: {severity: warning, job: mesohub}
            exp_annotations: {summary: "Clocks in mesohub differ by over 2 seconds. Check NTP."}
  - interval: 1m
    input_series:
      - {series: 'mesohub_data_full{job="mesohub", instance="a"}', values: 1+0x70}
      - {series: 'mesohub_data_full{job="mesohub", instance="b"}', values: 0+0x70}
    alert_rule_test:
      - {alertname: MesohubNodeFull, eval_time: 0m, exp_alerts: []}
      - alertname: MesohubNodeFull
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: critical, job: mesohub, instance: a}
            exp_annotations: {summary: "a is full. Free space, raise its capacity or add a node."}
  - interval: 1m
    input_series:
      - {series: 'mesohub_data_disk_free_bytes{job="mesohub", instance="a"}', values: 10000000000-10000000x70}
      - {series: 'mesohub_data_disk_free_bytes{job="mesohub", instance="b"}', values: 10000000000-1000000x70}
      - {series: 'mesohub_data_disk_free_bytes{job="mesohub", instance="unknown"}', values: -1+0x70}
    alert_rule_test:
      - {alertname: MesohubDiskFilling, eval_time: 59m, exp_alerts: []}
      - alertname: MesohubDiskFilling
        eval_time: 62m
        exp_alerts:
          - exp_labels: {severity: warning, job: mesohub, instance: a}
            exp_annotations: {summary: "The disk of a will be full within a day. Free space or add a node."}
  - interval: 1m
    input_series:
      - {series: 'mesohub_certificate_left_seconds{job="mesohub", instance="a", file="node.pem"}', values: 2500000+0x70}
      - {series: 'mesohub_certificate_left_seconds{job="mesohub", instance="b", file="node.pem"}', values: 2600000+0x70}
    alert_rule_test:
      - {alertname: MesohubCertificateExpiring, eval_time: 4m, exp_alerts: []}
      - alertname: MesohubCertificateExpiring
        eval_time: 7m
        exp_alerts:
          - exp_labels: {severity: warning, job: mesohub, instance: a, file: node.pem}
            exp_annotations: {summary: "node.pem on a has under 30 days left. Renew it."}
  - interval: 1m
    input_series:
      - {series: 'mesohub_config_last_reload_successful{job="mesohub", instance="a"}', values: 0+0x70}
      - {series: 'mesohub_config_last_reload_successful{job="mesohub", instance="b"}', values: 1+0x70}
    alert_rule_test:
      - {alertname: MesohubConfigReloadFailed, eval_time: 4m, exp_alerts: []}
      - alertname: MesohubConfigReloadFailed
        eval_time: 7m
        exp_alerts:
          - exp_labels: {severity: warning, job: mesohub, instance: a}
            exp_annotations: {summary: "a rejected its configuration and keeps the old settings. Its log has the reason."}
  - interval: 1m
    input_series:
      - {series: 'mesohub_maintenance_failures_total{job="mesohub", instance="a"}', values: 0+1x70}
      - {series: 'mesohub_maintenance_failures_total{job="mesohub", instance="b"}', values: 0 1+0x70}
    alert_rule_test:
      - {alertname: MesohubMaintenanceFailing, eval_time: 29m, exp_alerts: []}
      - alertname: MesohubMaintenanceFailing
        eval_time: 32m
        exp_alerts:
          - exp_labels: {severity: warning, job: mesohub, instance: a}
            exp_annotations: {summary: "Maintenance keeps failing on a. Its log has the reason."}
  - interval: 1m
    input_series:
      - {series: 'mesohub_oldest_pinned_snapshot_age_seconds{job="mesohub", instance="a"}', values: 21700+60x70}
      - {series: 'mesohub_oldest_pinned_snapshot_age_seconds{job="mesohub", instance="b"}', values: 21000+60x70}
    alert_rule_test:
      - {alertname: MesohubSnapshotPinned, eval_time: 4m, exp_alerts: []}
      - alertname: MesohubSnapshotPinned
        eval_time: 7m
        exp_alerts:
          - exp_labels: {severity: warning, job: mesohub, instance: a}
            exp_annotations: {summary: "a has pinned a snapshot for over 6 hours, which blocks garbage collection and purges. Look for a slow download or backup."}
  - interval: 1m
    input_series:
      - {series: 'mesohub_saturated{job="mesohub", instance="a"}', values: 1+0x70}
      - {series: 'mesohub_saturated{job="mesohub", instance="b"}', values: 1 1 0+0x70}
    alert_rule_test:
      - {alertname: MesohubSaturated, eval_time: 9m, exp_alerts: []}
      - alertname: MesohubSaturated
        eval_time: 12m
        exp_alerts:
          - exp_labels: {severity: warning, job: mesohub, instance: a}
            exp_annotations: {summary: "a is saturated. See docs/operations/sizing.md."}
  - interval: 1m
    input_series:
      - {series: 'mesohub_grpc_calls_seconds_count{job="mesohub", instance="a", status="INTERNAL"}', values: 0+6x70}
      - {series: 'mesohub_grpc_calls_seconds_count{job="mesohub", instance="b", status="INTERNAL"}', values: 0+4x70}
      - {series: 'mesohub_grpc_calls_seconds_count{job="mesohub", instance="a", status="NOT_FOUND"}', values: 0+94x70}
      - {series: 'mesohub_grpc_calls_seconds_count{job="mesohub", instance="b", status="NOT_FOUND"}', values: 0+96x70}
    alert_rule_test:
      - {alertname: MesohubGrpcErrors, eval_time: 9m, exp_alerts: []}
      - alertname: MesohubGrpcErrors
        eval_time: 12m
        exp_alerts:
          - exp_labels: {severity: warning, job: mesohub, instance: a}
            exp_annotations: {summary: "Over 5% of gRPC calls fail on a. Check its log."}
  - interval: 1m
    input_series:
      - {series: 'mesohub_http_requests_seconds_count{job="mesohub", instance="a", status="503"}', values: 0+6x70}
      - {series: 'mesohub_http_requests_seconds_count{job="mesohub", instance="b", status="503"}', values: 0+4x70}
      - {series: 'mesohub_http_requests_seconds_count{job="mesohub", instance="a", status="404"}', values: 0+94x70}
      - {series: 'mesohub_http_requests_seconds_count{job="mesohub", instance="b", status="404"}', values: 0+96x70}
    alert_rule_test:
      - {alertname: MesohubHttpErrors, eval_time: 9m, exp_alerts: []}
      - alertname: MesohubHttpErrors
        eval_time: 12m
        exp_alerts:
          - exp_labels: {severity: warning, job: mesohub, instance: a}
            exp_annotations: {summary: "Over 5% of HTTP requests fail on a. Check its log."}
  - interval: 1m
    input_series:
      - {series: 'jvm_gc_pause_seconds_sum{job="mesohub", instance="a"}', values: 0+15x70}
      - {series: 'jvm_gc_pause_seconds_sum{job="mesohub", instance="b"}', values: 0+9x70}
    alert_rule_test:
      - {alertname: MesohubGcPressure, eval_time: 9m, exp_alerts: []}
      - alertname: MesohubGcPressure
        eval_time: 17m
        exp_alerts:
          - exp_labels: {severity: warning, job: mesohub, instance: a}
            exp_annotations: {summary: "a spends over 20% of its time in GC pauses. Raise its heap."}
  - interval: 1m
    input_series:
      - {series: 'process_open_fds{job="mesohub", instance="a"}', values: 81+0x70}
      - {series: 'process_open_fds{job="mesohub", instance="b"}', values: 79+0x70}
      - {series: 'process_max_fds{job="mesohub", instance="a"}', values: 100+0x70}
      - {series: 'process_max_fds{job="mesohub", instance="b"}', values: 100+0x70}
    alert_rule_test:
      - {alertname: MesohubFileDescriptorsLow, eval_time: 4m, exp_alerts: []}
      - alertname: MesohubFileDescriptorsLow
        eval_time: 7m
        exp_alerts:
          - exp_labels: {severity: warning, job: mesohub, instance: a}
            exp_annotations: {summary: "a uses over 80% of its file descriptors. Raise LimitNOFILE."}
  - interval: 1m
    input_series:
      - {series: 'mesohub_push_stalled{job="mesohub", instance="a", peer="p"}', values: 0+0x70}
      - {series: 'mesohub_push_stalled{job="mesohub", instance="b", peer="p"}', values: 1+0x70}
      - {series: 'mesohub_pull_stalled{job="mesohub", instance="a", peer="p"}', values: 1+0x70}
      - {series: 'mesohub_pull_stalled{job="mesohub", instance="b", peer="p"}', values: 1+0x70}
      - {series: 'mesohub_pull_stalled{job="mesohub", instance="a", peer="q"}', values: 0+0x70}
      - {series: 'mesohub_raft_is_leader{job="mesohub", instance="a"}', values: 1+0x70}
      - {series: 'mesohub_raft_is_leader{job="mesohub", instance="b"}', values: 0+0x70}
    alert_rule_test:
      - {alertname: MesohubReplicationStalled, eval_time: 14m, exp_alerts: []}
      - alertname: MesohubReplicationStalled
        eval_time: 17m
        exp_alerts:
          - exp_labels: {severity: warning, job: mesohub, instance: a, peer: p}
            exp_annotations: {summary: "Replication with p is stalled. Run mesohub peer status."}
  - interval: 1m
    input_series:
      - {series: 'mesohub_peer_failed_total{job="mesohub", instance="a", peer="p"}', values: 0+11x70}
      - {series: 'mesohub_peer_failed_total{job="mesohub", instance="b", peer="p"}', values: 0+9x70}
      - {series: 'mesohub_peer_queries_total{job="mesohub", instance="a", peer="p"}', values: 0+100x70}
      - {series: 'mesohub_peer_queries_total{job="mesohub", instance="b", peer="p"}', values: 0+100x70}
    alert_rule_test:
      - {alertname: MesohubPeerQueriesFailing, eval_time: 9m, exp_alerts: []}
      - alertname: MesohubPeerQueriesFailing
        eval_time: 12m
        exp_alerts:
          - exp_labels: {severity: warning, job: mesohub, instance: a, peer: p}
            exp_annotations: {summary: "Over 10% of queries to p fail. Run mesohub peer status."}
  # A feed that resumes resolves its alert.
  - interval: 1m
    input_series:
      - {series: 'mesohub_newest_observation_age_seconds{job="mesohub", instance="a", network="resumed"}', values: 7300+60x10 30}
      - {series: 'up{job="mesohub", instance="a"}', values: 1+0x11}
    alert_rule_test:
      - {alertname: MesohubNetworkStale, eval_time: 11m, exp_alerts: []}
      - {alertname: MesohubNotScraped, eval_time: 11m, exp_alerts: []}
  - interval: 4m
    input_series:
      - {series: 'mesohub_newest_observation_age_seconds{job="mesohub", instance="a", network="x"}', values: NaN NaN NaN NaN NaN}
      - {series: 'mesohub_newest_observation_age_seconds{job="mesohub", instance="b", network="x"}', values: 60+0x5}
    alert_rule_test:
      - {alertname: MesohubNetworkAgeUnknown, eval_time: 14m, exp_alerts: []}
      - alertname: MesohubNetworkAgeUnknown
        eval_time: 17m
        exp_alerts:
          - exp_labels: {severity: warning, job: mesohub, instance: a, network: x}
            exp_annotations: {summary: "a cannot read the newest rows of x. Check its store."}
  - interval: 1h
    input_series:
      - {series: 'mesohub_backup_last_success_timestamp_seconds{job="mesohub", instance="restarted"}', values: 1 1 0+0x26}
      - {series: 'mesohub_backup_last_success_timestamp_seconds{job="mesohub-2", instance="old-leader"}', values: 1+0x28}
      - {series: 'mesohub_backup_last_success_timestamp_seconds{job="mesohub-2", instance="leader"}', values: 0+0x23 86400+0x4}
      - {series: 'mesohub_backup_last_success_timestamp_seconds{job="mesohub-3", instance="never"}', values: 0+0x28}
    alert_rule_test:
      - {alertname: MesohubBackupOverdue, eval_time: 26h10m, exp_alerts: []}
      - alertname: MesohubBackupOverdue
        eval_time: 26h20m
        exp_alerts:
          - exp_labels: {severity: warning, job: mesohub}
            exp_annotations: {summary: "mesohub has had no backup for 26 hours. Check mesohub-backup.service."}
