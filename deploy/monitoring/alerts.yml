# Prometheus alert rules. Scrape each cluster as one job whose name starts with "mesohub".
# After a change: promtool test rules alerts.test.yml
groups:
  - name: mesohub-data
    rules:
      # The most current member counts. A network that has been silent for 7 days is taken for an archive.
      - alert: MesohubNetworkStale
        expr: min by (job, network) (mesohub_newest_observation_age_seconds) > 2 * 3600 < 7 * 86400
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "Network {{ $labels.network }} has no observation from the last 2 hours. Check its feed."
      # Only NaN differs from itself.
      - alert: MesohubNetworkAgeUnknown
        expr: mesohub_newest_observation_age_seconds != mesohub_newest_observation_age_seconds
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot read the newest rows of {{ $labels.network }}. Check its store."
      # The range bridges restarts, which reset the gauge to 0.
      - alert: MesohubBackupOverdue
        expr: time() - max by (job) (max_over_time(mesohub_backup_last_success_timestamp_seconds[14d]) > 0) > 26 * 3600
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }} has had no backup for 26 hours. Check mesohub-backup.service."
      - alert: MesohubNetworksUnmonitored
        expr: max by (job) (mesohub_newest_observation_omitted_networks) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }} has over 1,000 networks, and the oldest are not monitored. Look for wrong network names."
      - alert: MesohubRowsRejected
        expr: >-
          sum by (job, instance) (rate(mesohub_put_rows_total{outcome="rejected"}[1h]))
          / sum by (job, instance) (rate(mesohub_put_rows_total[1h])) > 0.05
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} rejects over 5% of the rows put. Run mesohub get --rejects."
      - alert: MesohubAlertsUndelivered
        expr: max by (job) (mesohub_alerts_failing_destinations + mesohub_alerts_problems) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }} cannot evaluate or deliver station alerts. Run mesohub alerts."
      - alert: MesohubDeliveryFailing
        expr: max by (job, delivery) (mesohub_delivery_failing) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }} cannot send the delivery {{ $labels.delivery }}. Run mesohub deliver list."
      - alert: MesohubChunksLost
        expr: max by (job) (mesohub_damage_missing_chunks + mesohub_damage_corrupt_chunks) > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.job }} has lost chunks. Run mesohub repair."
      - alert: MesohubCommitsSetAside
        expr: mesohub_set_aside_logs > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has set commits aside. See docs/operations/recovery.md."
      - alert: MesohubUnderReplicated
        expr: mesohub_repair_under_replicated_chunks > 0 and on (job, instance) mesohub_raft_is_leader == 1
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }} has under-replicated chunks. Run mesohub status."
  - name: mesohub-cluster
    rules:
      - alert: MesohubNodeDown
        expr: up{job=~"mesohub.*"} == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot be scraped. Check the service and its log."
      - alert: MesohubNotScraped
        expr: absent(up{job=~"mesohub.*"})
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "No scrape job has a name that starts with mesohub. Check prometheus.yml."
      - alert: MesohubNoLeader
        expr: max by (job) (mesohub_raft_is_leader) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.job }} has no leader. Bring up a majority of its members."
      - alert: MesohubFrequentElections
        expr: max by (job) (changes(mesohub_raft_term[30m])) > 5
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }} keeps electing leaders. Check its network, disks and load."
      - alert: MesohubMemberUnreachable
        expr: min by (job, member) (mesohub_bus_up) == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Not all members reach {{ $labels.member }}. Check it and its cluster ports."
      - alert: MesohubLogUnhealthy
        expr: mesohub_raft_log_unhealthy == 1
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "The Raft log of {{ $labels.instance }} is unhealthy. /health/ready has the reason."
      - alert: MesohubClockSkew
        expr: max by (job) (abs(mesohub_member_clock_ahead_seconds)) > 2
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Clocks in {{ $labels.job }} differ by over 2 seconds. Check NTP."
  - name: mesohub-node
    rules:
      - alert: MesohubNodeFull
        expr: mesohub_data_full == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} is full. Free space, raise its capacity or add a node."
      - alert: MesohubDiskFilling
        expr: predict_linear(mesohub_data_disk_free_bytes[6h], 86400) < 512 * 2^20 and mesohub_data_disk_free_bytes >= 0
        for: 60m
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.instance }} will be full within a day. Free space or add a node."
      - alert: MesohubCertificateExpiring
        expr: mesohub_certificate_left_seconds < 30 * 86400
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.file }} on {{ $labels.instance }} has under 30 days left. Renew it."
      - alert: MesohubConfigReloadFailed
        expr: mesohub_config_last_reload_successful == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} rejected its configuration and keeps the old settings. Its log has the reason."
      - alert: MesohubMaintenanceFailing
        expr: increase(mesohub_maintenance_failures_total[15m]) > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "Maintenance keeps failing on {{ $labels.instance }}. Its log has the reason."
      - alert: MesohubSnapshotPinned
        expr: mesohub_oldest_pinned_snapshot_age_seconds > 6 * 3600
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has pinned a snapshot for over 6 hours, which blocks garbage collection and purges. Look for a slow download or backup."
      - alert: MesohubSaturated
        expr: avg_over_time(mesohub_saturated[5m]) > 0.8
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is saturated. See docs/operations/sizing.md."
      - alert: MesohubGrpcErrors
        expr: >-
          sum by (job, instance) (rate(mesohub_grpc_calls_seconds_count{status=~"INTERNAL|UNKNOWN|UNAVAILABLE|DATA_LOSS"}[5m]))
          / sum by (job, instance) (rate(mesohub_grpc_calls_seconds_count[5m])) > 0.05
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Over 5% of gRPC calls fail on {{ $labels.instance }}. Check its log."
      - alert: MesohubHttpErrors
        expr: >-
          sum by (job, instance) (rate(mesohub_http_requests_seconds_count{status=~"5.."}[5m]))
          / sum by (job, instance) (rate(mesohub_http_requests_seconds_count[5m])) > 0.05
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Over 5% of HTTP requests fail on {{ $labels.instance }}. Check its log."
      - alert: MesohubGcPressure
        expr: sum by (job, instance) (rate(jvm_gc_pause_seconds_sum{job=~"mesohub.*"}[5m])) > 0.2
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} spends over 20% of its time in GC pauses. Raise its heap."
      - alert: MesohubFileDescriptorsLow
        expr: process_open_fds{job=~"mesohub.*"} / process_max_fds > 0.8
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} uses over 80% of its file descriptors. Raise LimitNOFILE."
  - name: mesohub-federation
    rules:
      - alert: MesohubReplicationStalled
        expr: (mesohub_push_stalled == 1 or mesohub_pull_stalled == 1) and on (job, instance) mesohub_raft_is_leader == 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Replication with {{ $labels.peer }} is stalled. Run mesohub peer status."
      - alert: MesohubPeerQueriesFailing
        expr: rate(mesohub_peer_failed_total[5m]) > 0.1 * rate(mesohub_peer_queries_total[5m])
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Over 10% of queries to {{ $labels.peer }} fail. Run mesohub peer status."
