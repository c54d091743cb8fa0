# docs/operate/runbook.md has a section for each alert. tests/Deploy compares the metric names with those of the server.
groups:
  - name: ready
    rules:
      # The collector sets httpcheck_status for each configured URL, 0 if there is no response. Without such a URL there is no metric, and no alert.
      - alert: NoInstanceReady
        expr: sum(httpcheck_status{http_status_class="2xx"}) < 1
        for: 1m
        labels: { severity: page }
        annotations:
          summary: "No instance is ready: all requests fail."
          runbook: docs/operate/runbook.md#no-instance-is-ready
      - alert: NoReadyGateway
        expr: sum(httpcheck_status{http_status_class="2xx",http_url=~"http://gateway.*"}) < 1
        for: 1m
        labels: { severity: page }
        annotations:
          summary: "No gateway is ready: all requests fail."
          runbook: docs/operate/cluster.md#no-gateway-is-ready
      - alert: NoReadySilo
        expr: sum(httpcheck_status{http_status_class="2xx",http_url=~"http://silo.*"}) < 1
        for: 1m
        labels: { severity: page }
        annotations:
          summary: "No silo is ready: the database or all silos are down."
          runbook: docs/operate/cluster.md#no-silo-is-ready
      - alert: InstanceNotReady
        expr: count(max by (http_url) (max_over_time(httpcheck_status{http_status_class="2xx"}[7d])) == 1) > (sum(max by (http_url) (httpcheck_status{http_status_class="2xx"})) or vector(0))
        for: 3m
        labels: { severity: warn }
        annotations:
          summary: "An instance that was ready within the last week is not. Silence this if you removed it."
          runbook: docs/operate/cluster.md#an-instance-is-not-ready
      - alert: SiloLost
        expr: max(orleans_consistent_ring_size) < max(max_over_time(orleans_consistent_ring_size[7d]))
        for: 2m
        labels: { severity: warn }
        annotations:
          summary: "There are fewer silos than within the last week. Silence this if you removed one."
          runbook: docs/operate/cluster.md#a-silo-is-lost
      - alert: RestartLoop
        expr: count by (host_name) (count by (host_name, service_instance_id) (last_over_time(dotnet_process_cpu_count[30m]))) > 3
        labels: { severity: warn }
        annotations:
          summary: "{{ $labels.host_name }} started more than three times in half an hour."
          runbook: docs/operate/runbook.md#a-server-restarts-repeatedly
      - alert: NoTelemetry
        expr: absent(dotnet_process_cpu_count)
        for: 5m
        labels: { severity: page }
        annotations:
          summary: "No instance sends telemetry: all of them, or the collector, are down."
          runbook: docs/operate/runbook.md#no-telemetry
  - name: answers
    rules:
      - alert: ServerErrors
        expr: sum(rate(http_server_request_duration_seconds_count{http_response_status_code=~"5..",http_route!~"/health.*"}[5m])) / sum(rate(http_server_request_duration_seconds_count{http_route!~"/health.*"}[5m])) > 0.01
        for: 5m
        labels: { severity: page }
        annotations:
          summary: "More than one request in a hundred ends with a 5xx."
          runbook: docs/operate/runbook.md#requests-fail
      # A series begins with its first request, which increase() does not see. So a new series counts in full.
      - alert: InternalErrors
        expr: >-
          sum(
            (http_server_request_duration_seconds_count{http_response_status_code="500"}
              unless last_over_time(http_server_request_duration_seconds_count{http_response_status_code="500"}[1d] offset 15m))
            or increase(http_server_request_duration_seconds_count{http_response_status_code="500"}[15m])
          ) > 0
        labels: { severity: warn }
        annotations:
          summary: "A request ended with a 500, which is always a bug."
          runbook: docs/operate/runbook.md#requests-fail
      # An event stream is one request that is meant to last.
      - alert: SlowResponses
        expr: >-
          histogram_quantile(0.99, sum by (le) (
            rate(http_server_request_duration_seconds_bucket{http_route!~"/health.*|.*/stream"}[5m])
          )) > 1
        for: 10m
        labels: { severity: warn }
        annotations:
          summary: "One request in a hundred takes longer than a second."
          runbook: docs/operate/runbook.md#responses-are-slow
      - alert: RateLimited
        expr: sum(rate(http_server_request_duration_seconds_count{http_response_status_code="429"}[5m])) > 1
        for: 10m
        labels: { severity: warn }
        annotations:
          summary: "Clients exceed the rate limits."
          runbook: docs/operate/runbook.md#overload
      - alert: AuthenticationFailures
        expr: sum(rate(http_server_request_duration_seconds_count{http_response_status_code="401"}[5m])) > 1
        for: 10m
        labels: { severity: warn }
        annotations:
          summary: "Clients keep sending invalid or revoked keys."
          runbook: docs/operate/runbook.md#a-key-has-leaked
      - alert: HighMemory
        expr: max by (host_name) (dotnet_process_memory_working_set_bytes{network_role="api"}) > 1024 * 1024 * 1024 or max by (host_name) (dotnet_process_memory_working_set_bytes{network_role!="api"}) > 680 * 1024 * 1024
        for: 10m
        labels: { severity: warn }
        annotations:
          summary: "{{ $labels.host_name }} has more than two thirds of what the manifests allow; .NET refuses to allocate beyond three quarters."
          runbook: docs/operate/runbook.md#high-memory-use
  - name: storage
    rules:
      - alert: SlowAppends
        expr: histogram_quantile(0.99, sum by (le) (rate(network_append_duration_seconds_bucket[5m]))) > 0.5
        for: 10m
        labels: { severity: warn }
        annotations:
          summary: "One append in a hundred takes longer than half a second until it is durable."
          runbook: docs/operate/runbook.md#the-database-is-slow
      # Uses the share and not the rate, because a network of this size may write only once in ten minutes.
      - alert: AllWritesFail
        expr: >-
          sum by (host_name) (
            (network_append_duration_seconds_count{result="failed"}
              unless last_over_time(network_append_duration_seconds_count{result="failed"}[1d] offset 15m))
            or increase(network_append_duration_seconds_count{result="failed"}[15m])
          ) >= 2 unless sum by (host_name) (
            (network_append_duration_seconds_count{result="appended"}
              unless last_over_time(network_append_duration_seconds_count{result="appended"}[1d] offset 15m))
            or increase(network_append_duration_seconds_count{result="appended"}[15m])
          ) > 0
        for: 1m
        labels: { severity: page }
        annotations:
          summary: "Every write to {{ $labels.host_name }} in the last quarter of an hour has failed: the disk is full, or the database is away."
          runbook: docs/operate/runbook.md#writes-fail-or-conflict
      - alert: DiskAlmostFull
        expr: min by (host_name) (network_disk_free_bytes) < 2 * 1024 * 1024 * 1024 and min by (host_name) (network_disk_free_bytes / network_disk_size_bytes) < 0.1
        for: 10m
        labels: { severity: warn }
        annotations:
          summary: "Less than a tenth, and less than 2 GiB, of the disk with the data folder of {{ $labels.host_name }} is free."
          runbook: docs/operate/runbook.md#the-disk-is-full
      - alert: DiskFull
        expr: max by (host_name) (network_disk_full) > 0
        for: 1m
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.host_name }} cannot write, because its disk or that of the database is full."
          runbook: docs/operate/runbook.md#the-disk-is-full
      - alert: ClockDoubted
        expr: max by (host_name) (network_clock_doubted) > 0
        for: 1m
        labels: { severity: page }
        annotations:
          summary: "The clock of {{ $labels.host_name }} has jumped ahead. Within a day, the server trusts it and deletes by it."
          runbook: docs/operate/runbook.md#the-clock-is-wrong
      # The next three alerts do not fire after the operator has declared at /drift that they are made elsewhere.
      - alert: BackupMissing
        expr: max(network_backup_missing) > 0
        for: 1h
        labels: { severity: warn }
        annotations:
          summary: "No backup has ever been made."
          runbook: docs/operate/runbook.md#the-last-backup-is-old
      - alert: BackupOld
        expr: min(network_backup_age_seconds) > 2 * 24 * 3600
        for: 10m
        labels: { severity: warn }
        annotations:
          summary: "The last backup was made more than two days ago."
          runbook: docs/operate/runbook.md#the-last-backup-is-old
      - alert: BackupsLackRoom
        expr: max(network_backup_shortfall_bytes) > 0
        for: 10m
        labels: { severity: warn }
        annotations:
          summary: "The disk with the backups has too little room for those to come."
          runbook: docs/operate/runbook.md#backups-lack-room
      - alert: BackupCopyOld
        expr: max(network_trouble{kind="backup-copy-old"}) > 0
        for: 10m
        labels: { severity: warn }
        annotations:
          summary: "The backups were last copied to another machine more than two days ago."
          runbook: docs/operate/runbook.md#the-last-backup-is-old
      - alert: BackupDutyUndone
        expr: max by (kind) (network_trouble{kind=~"backup-copy-missing|trial-restore-failed|data-kept-too-long|machine-went-back|copy-secret-unconfirmed"}) > 0
        for: 10m
        labels: { severity: warn }
        annotations:
          summary: "A duty about the backups is undone: {{ $labels.kind }}."
          runbook: docs/operate/runbook.md#runbook
      - alert: CertificateExpires
        expr: min by (host_name) (network_certificate_remaining_seconds) < 14 * 24 * 3600
        for: 10m
        labels: { severity: warn }
        annotations:
          summary: "The certificate that {{ $labels.host_name }} shows expires in less than 14 days."
          runbook: docs/operate/runbook.md#the-certificate-has-expired
      - alert: WritesFail
        expr: sum by (host_name) (rate(network_append_duration_seconds_count{result="failed"}[5m])) > 0.1
        for: 5m
        labels: { severity: warn }
        annotations:
          summary: "Writes of {{ $labels.host_name }} fail: the database refuses them or does not respond."
          runbook: docs/operate/runbook.md#writes-fail-or-conflict
      - alert: WriteConflicts
        expr: sum by (host_name) (rate(network_append_duration_seconds_count{result="stale"}[10m])) > 0.5
        for: 10m
        labels: { severity: warn }
        annotations:
          summary: "{{ $labels.host_name }} has many write conflicts: the same grain runs on two silos."
          runbook: docs/operate/runbook.md#writes-fail-or-conflict
      - alert: SlowQueries
        expr: histogram_quantile(0.99, sum by (le) (rate(db_client_operation_duration_seconds_bucket[5m]))) > 0.5
        for: 10m
        labels: { severity: warn }
        annotations:
          summary: "One query in a hundred takes longer than half a second."
          runbook: docs/operate/runbook.md#the-database-is-slow
      - alert: ConnectionPoolFull
        expr: >-
          sum by (host_name, db_client_connection_pool_name) (
            db_client_connection_count{db_client_connection_state="used"}
          ) / max by (host_name, db_client_connection_pool_name) (db_client_connection_max) > 0.9
        for: 5m
        labels: { severity: warn }
        annotations:
          summary: "{{ $labels.host_name }} uses nearly all connections for {{ $labels.db_client_connection_pool_name }}."
          runbook: docs/operate/runbook.md#the-database-is-slow
      - alert: AnchorsDelayed
        expr: max by (host_name) (network_unanchored_age_seconds) > 300
        for: 2m
        labels: { severity: warn }
        annotations:
          summary: "{{ $labels.host_name }} has events without an anchor that are older than five minutes."
          runbook: docs/operate/runbook.md#anchors-are-delayed
  - name: network
    rules:
      - alert: OutboxDelayed
        expr: max(network_untold_age_seconds) > 180
        for: 2m
        labels: { severity: warn }
        annotations:
          summary: "The outbox has messages that are older than three minutes."
          runbook: docs/operate/runbook.md#a-feed-is-outdated
      - alert: MailUndelivered
        expr: max(network_mail_age_seconds) > 3600
        for: 5m
        labels: { severity: warn }
        annotations:
          summary: "An e-mail has waited for more than an hour. Participants may not know of a change or a free seat."
          runbook: docs/operate/runbook.md#e-mail-is-not-sent
      - alert: WebhooksDelayed
        expr: max(network_webhooks_behind_seconds) > 180
        for: 2m
        labels: { severity: warn }
        annotations:
          summary: "Changes have waited for more than three minutes to be queued for webhooks."
          runbook: docs/operate/runbook.md#webhooks-are-delayed
