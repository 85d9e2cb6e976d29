# For rule_files. They expect one cluster, whose nodes are scraped as the job "gavel".
groups:
  - name: gavel
    rules:
      - alert: GavelNodeDown
        expr: up{job="gavel"} == 0
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} does not respond"}
      - alert: GavelMajorityDown
        expr: 2 * sum(up{job="gavel"}) <= count(up{job="gavel"})
        for: 15s
        labels: {severity: critical}
        annotations: {summary: "at least half of the nodes do not respond"}
      - alert: GavelNoLeader
        expr: max by (group) (gavel_group_has_leader{group!=""}) == 0
        for: 15s
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.group }} has no leader and accepts no bids; see gavel health"}
      - alert: GavelVoterMissing
        expr: max by (group) (gavel_group_voters) > max by (group) (gavel_group_voters_heard)
        for: 2m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.group }} is missing a voter, and no spare node has replaced it"}
      - alert: GavelLinkCut
        expr: gavel_group_voters_heard{group="directory"} < on (group) group_left max by (group) (gavel_group_voters_heard)
        for: 2m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} cannot reach a node that others can reach; run gavel health before you stop a node"}
      - alert: GavelAlarm
        expr: gavel_alarms > 0
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} has an alarm; see gavel status"}
      - alert: GavelStatesDiffered
        expr: increase(gavel_divergences_total[15m]) > 0
        for: 0s
        labels: {severity: critical}
        annotations: {summary: "a replica on {{ $labels.instance }} differed from the others, or could not write its database; see gavel health"}
      - alert: GavelReplicaBehind
        expr: gavel_group_applied_lag_slots > 1000
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} is lagging in {{ $labels.group }}"}
      - alert: GavelBidsSlow
        expr: histogram_quantile(0.99, sum by (le) (rate(gavel_command_seconds_bucket[5m]))) > 0.25
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "99th-percentile command latency is above 250 ms"}
      - alert: GavelDiskSlow
        expr: histogram_quantile(0.99, sum by (instance, le) (rate(gavel_disk_sync_seconds_bucket[5m]))) > 0.1
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "syncs on {{ $labels.instance }} take longer than 100 ms"}
      - alert: GavelDiskNearlyFull
        expr: gavel_disk_free_bytes / gavel_disk_size_bytes < 0.1
        for: 5m
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} has less than 10% of its disk free"}
      - alert: GavelClientsNearlyFull
        expr: sum(gavel_clients) / sum(gavel_clients_room) > 0.8
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "the cluster is close to its client capacity"}
      - alert: GavelBackupOld
        expr: min(gavel_backup_age_seconds) > 26 * 3600
        for: 1h
        labels: {severity: warning}
        annotations: {summary: "there is no complete backup from the last 26 hours; see journalctl -u gavel-backup"}
      - alert: GavelMailLate
        expr: max(gavel_alarm{code=~"mail_backlog|mail_paused|house_replaced"}) > 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "e-mail is not being sent; run gavel mail status"}
