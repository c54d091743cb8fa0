# Each case has a time at which its alert is quiet, and one at which it fires. bash deploy/lint.sh runs them.
# There is a value for each minute, and most faults begin after half an hour.
# A counter has no value (_) before its first event, as on the server. Histograms have only the buckets that matter.
rule_files: [alerts.yaml]
evaluation_interval: 1m
tests:
  - name: the only server begins to answer 503
    interval: 1m
    input_series:
      - series: 'httpcheck_status{http_status_class="2xx",http_url="http://localhost:8080/health/ready"}'
        values: 1x30 0x30
      - series: 'httpcheck_status{http_status_class="5xx",http_url="http://localhost:8080/health/ready"}'
        values: 0x30 1x30
    alert_rule_test:
      - { eval_time: 29m, alertname: NoInstanceReady, exp_alerts: [] }
    promql_expr_test:
      - expr: count(ALERTS{alertname="NoInstanceReady",alertstate="firing"})
        eval_time: 55m
        exp_samples: [{ labels: "{}", value: 1 }]

  - name: no gateway is checked at first, then one fails, and then the other
    interval: 1m
    input_series:
      - series: 'httpcheck_status{http_status_class="2xx",http_url="http://gateway-1:8080/health/ready"}'
        values: _x10 1x5 0x45
      - series: 'httpcheck_status{http_status_class="2xx",http_url="http://gateway-2:8080/health/ready"}'
        values: _x10 1x20 0x30
      - series: 'httpcheck_status{http_status_class="2xx",http_url="http://silo-1:8080/health/ready"}'
        values: 1x60
    alert_rule_test:
      - { eval_time: 9m, alertname: NoReadyGateway, exp_alerts: [] }
      - { eval_time: 29m, alertname: NoReadyGateway, exp_alerts: [] }
    promql_expr_test:
      - expr: count(ALERTS{alertname="NoReadyGateway",alertstate="firing"})
        eval_time: 55m
        exp_samples: [{ labels: "{}", value: 1 }]

  - name: no silo is checked at first, then one fails, and then the other
    interval: 1m
    input_series:
      - series: 'httpcheck_status{http_status_class="2xx",http_url="http://silo-1:8080/health/ready"}'
        values: _x10 1x5 0x45
      - series: 'httpcheck_status{http_status_class="2xx",http_url="http://silo-2:8080/health/ready"}'
        values: _x10 1x20 0x30
      - series: 'httpcheck_status{http_status_class="2xx",http_url="http://gateway-1:8080/health/ready"}'
        values: 1x60
    alert_rule_test:
      - { eval_time: 9m, alertname: NoReadySilo, exp_alerts: [] }
      - { eval_time: 29m, alertname: NoReadySilo, exp_alerts: [] }
    promql_expr_test:
      - expr: count(ALERTS{alertname="NoReadySilo",alertstate="firing"})
        eval_time: 55m
        exp_samples: [{ labels: "{}", value: 1 }]

  - name: a silo restarts, and later stays away
    interval: 1m
    input_series:
      - series: 'httpcheck_status{http_status_class="2xx",http_url="http://silo-1:8080/health/ready"}'
        values: 1x60
      - series: 'httpcheck_status{http_status_class="2xx",http_url="http://silo-2:8080/health/ready"}'
        values: 1x27 0 0 1x5 0x30
    alert_rule_test:
      - { eval_time: 29m, alertname: InstanceNotReady, exp_alerts: [] }
    promql_expr_test:
      - expr: count(ALERTS{alertname="InstanceNotReady",alertstate="firing"})
        eval_time: 55m
        exp_samples: [{ labels: "{}", value: 1 }]

  - name: a second silo joins, and is lost
    interval: 1m
    input_series:
      - series: 'orleans_consistent_ring_size{host_name="a"}'
        values: 1x10 2x20 1x30
    alert_rule_test:
      - { eval_time: 29m, alertname: SiloLost, exp_alerts: [] }
    promql_expr_test:
      - expr: count(ALERTS{alertname="SiloLost",alertstate="firing"})
        eval_time: 55m
        exp_samples: [{ labels: "{}", value: 1 }]

  - name: a server starts for the fourth time
    interval: 1m
    input_series:
      - series: 'dotnet_process_cpu_count{host_name="a",service_instance_id="1"}'
        values: 2x19 stale
      - series: 'dotnet_process_cpu_count{host_name="a",service_instance_id="2"}'
        values: _x20 2x4 stale
      - series: 'dotnet_process_cpu_count{host_name="a",service_instance_id="3"}'
        values: _x25 2x4 stale
      - series: 'dotnet_process_cpu_count{host_name="a",service_instance_id="4"}'
        values: _x30 2x30
    alert_rule_test:
      - { eval_time: 29m, alertname: RestartLoop, exp_alerts: [] }
    promql_expr_test:
      - expr: count(ALERTS{alertname="RestartLoop",alertstate="firing"})
        eval_time: 35m
        exp_samples: [{ labels: "{}", value: 1 }]

  - name: one server falls silent, and then the other
    interval: 1m
    input_series:
      - series: 'dotnet_process_cpu_count{host_name="a"}'
        values: 2x10 stale
      - series: 'dotnet_process_cpu_count{host_name="b"}'
        values: 2x30 stale
    alert_rule_test:
      - { eval_time: 29m, alertname: NoTelemetry, exp_alerts: [] }
    promql_expr_test:
      - expr: count(ALERTS{alertname="NoTelemetry",alertstate="firing"})
        eval_time: 55m
        exp_samples: [{ labels: "{}", value: 1 }]

  - name: only health checks fail, and then requests too
    interval: 1m
    input_series:
      - series: 'http_server_request_duration_seconds_count{http_route="/v1/updates",http_response_status_code="200"}'
        values: 15+15x60
      - series: 'http_server_request_duration_seconds_count{http_route="/health/ready",http_response_status_code="503"}'
        values: 4+4x60
      - series: 'http_server_request_duration_seconds_count{http_route="/v1/updates",http_response_status_code="503"}'
        values: _x30 1+1x30
    alert_rule_test:
      - { eval_time: 29m, alertname: ServerErrors, exp_alerts: [] }
    promql_expr_test:
      - expr: count(ALERTS{alertname="ServerErrors",alertstate="firing"})
        eval_time: 55m
        exp_samples: [{ labels: "{}", value: 1 }]

  - name: the first 500 of a route
    interval: 1m
    input_series:
      - series: 'http_server_request_duration_seconds_count{http_route="/v1/updates",http_response_status_code="503"}'
        values: 1+1x60
      - series: 'http_server_request_duration_seconds_count{http_route="/v1/updates",http_response_status_code="500"}'
        values: _x30 1x30
    alert_rule_test:
      - { eval_time: 29m, alertname: InternalErrors, exp_alerts: [] }
      - { eval_time: 50m, alertname: InternalErrors, exp_alerts: [] }
    promql_expr_test:
      - expr: count(ALERTS{alertname="InternalErrors",alertstate="firing"})
        eval_time: 31m
        exp_samples: [{ labels: "{}", value: 1 }]

  - name: an old 500, a gap in the scrapes, and a second 500
    interval: 1m
    input_series:
      - series: 'http_server_request_duration_seconds_count{http_route="/v1/updates",http_response_status_code="500"}'
        values: 1x19 stale _x4 1x24 2x10
    alert_rule_test:
      - { eval_time: 26m, alertname: InternalErrors, exp_alerts: [] }
      - { eval_time: 37m, alertname: InternalErrors, exp_alerts: [] }
    promql_expr_test:
      - expr: count(ALERTS{alertname="InternalErrors",alertstate="firing"})
        eval_time: 55m
        exp_samples: [{ labels: "{}", value: 1 }]

  - name: a stream ends every minute, and later other requests are slow
    interval: 1m
    input_series:
      - series: 'http_server_request_duration_seconds_bucket{http_route="/v1/updates",le="0.1"}'
        values: 15+15x29 464+14x30
      - series: 'http_server_request_duration_seconds_bucket{http_route="/v1/updates",le="1"}'
        values: 15+15x29 464+14x30
      - series: 'http_server_request_duration_seconds_bucket{http_route="/v1/updates",le="2.5"}'
        values: 15+15x60
      - series: 'http_server_request_duration_seconds_bucket{http_route="/v1/updates",le="+Inf"}'
        values: 15+15x60
      - series: 'http_server_request_duration_seconds_bucket{http_route="/v1/feeds/all/stream",le="0.1"}'
        values: 0x60
      - series: 'http_server_request_duration_seconds_bucket{http_route="/v1/feeds/all/stream",le="1"}'
        values: 0x60
      - series: 'http_server_request_duration_seconds_bucket{http_route="/v1/feeds/all/stream",le="2.5"}'
        values: 0x60
      - series: 'http_server_request_duration_seconds_bucket{http_route="/v1/feeds/all/stream",le="+Inf"}'
        values: 1+1x60
    alert_rule_test:
      - { eval_time: 29m, alertname: SlowResponses, exp_alerts: [] }
    promql_expr_test:
      - expr: count(ALERTS{alertname="SlowResponses",alertstate="firing"})
        eval_time: 55m
        exp_samples: [{ labels: "{}", value: 1 }]

  - name: a few requests are limited, and then two a second
    interval: 1m
    input_series:
      - series: 'http_server_request_duration_seconds_count{http_route="/v1/updates",http_response_status_code="429"}'
        values: 5+5x29 270+120x30
    alert_rule_test:
      - { eval_time: 29m, alertname: RateLimited, exp_alerts: [] }
    promql_expr_test:
      - expr: count(ALERTS{alertname="RateLimited",alertstate="firing"})
        eval_time: 55m
        exp_samples: [{ labels: "{}", value: 1 }]

  - name: a few keys are wrong, and then two a second
    interval: 1m
    input_series:
      - series: 'http_server_request_duration_seconds_count{http_route="/v1/updates",http_response_status_code="401"}'
        values: 5+5x29 270+120x30
    alert_rule_test:
      - { eval_time: 29m, alertname: AuthenticationFailures, exp_alerts: [] }
    promql_expr_test:
      - expr: count(ALERTS{alertname="AuthenticationFailures",alertstate="firing"})
        eval_time: 55m
        exp_samples: [{ labels: "{}", value: 1 }]

  - name: a gateway grows from 900 to 1,100 MB
    interval: 1m
    input_series:
      - series: 'dotnet_process_memory_working_set_bytes{host_name="a",network_role="api"}'
        values: 900000000x30 1100000000x30
    alert_rule_test:
      - { eval_time: 29m, alertname: HighMemory, exp_alerts: [] }
    promql_expr_test:
      - expr: count(ALERTS{alertname="HighMemory",alertstate="firing"})
        eval_time: 55m
        exp_samples: [{ labels: "{}", value: 1 }]

  - name: a silo grows from 600 to 750 MB
    interval: 1m
    input_series:
      - series: 'dotnet_process_memory_working_set_bytes{host_name="a",network_role="silo"}'
        values: 600000000x30 750000000x30
    alert_rule_test:
      - { eval_time: 29m, alertname: HighMemory, exp_alerts: [] }
    promql_expr_test:
      - expr: count(ALERTS{alertname="HighMemory",alertstate="firing"})
        eval_time: 55m
        exp_samples: [{ labels: "{}", value: 1 }]

  - name: one append in 15 becomes slow
    interval: 1m
    input_series:
      - series: 'network_append_duration_seconds_bucket{result="appended",le="0.01"}'
        values: 15+15x29 464+14x30
      - series: 'network_append_duration_seconds_bucket{result="appended",le="0.5"}'
        values: 15+15x29 464+14x30
      - series: 'network_append_duration_seconds_bucket{result="appended",le="1"}'
        values: 15+15x60
      - series: 'network_append_duration_seconds_bucket{result="appended",le="+Inf"}'
        values: 15+15x60
    alert_rule_test:
      - { eval_time: 29m, alertname: SlowAppends, exp_alerts: [] }
    promql_expr_test:
      - expr: count(ALERTS{alertname="SlowAppends",alertstate="firing"})
        eval_time: 55m
        exp_samples: [{ labels: "{}", value: 1 }]

  - name: writes fail beside others that succeed, and then alone
    interval: 1m
    input_series:
      - series: 'network_append_duration_seconds_count{host_name="a",result="failed"}'
        values: 1+1x60
      - series: 'network_append_duration_seconds_count{host_name="a",result="appended"}'
        values: 1+1x29 30x30
    alert_rule_test:
      - { eval_time: 29m, alertname: AllWritesFail, exp_alerts: [] }
    promql_expr_test:
      - expr: count(ALERTS{alertname="AllWritesFail",alertstate="firing"})
        eval_time: 55m
        exp_samples: [{ labels: "{}", value: 1 }]

  - name: in a quiet network, one write fails, and then a second
    interval: 1m
    input_series:
      - series: 'network_append_duration_seconds_count{host_name="a",result="failed"}'
        values: _x25 1x4 2x30
      - series: 'network_append_duration_seconds_count{host_name="a",result="appended"}'
        values: 100x60
    alert_rule_test:
      - { eval_time: 29m, alertname: AllWritesFail, exp_alerts: [] }
    promql_expr_test:
      - expr: count(ALERTS{alertname="AllWritesFail",alertstate="firing"})
        eval_time: 33m
        exp_samples: [{ labels: "{}", value: 1 }]

  - name: after a start, writes fail until the first one succeeds
    interval: 1m
    input_series:
      - series: 'network_append_duration_seconds_count{host_name="a",result="failed"}'
        values: _x20 3x40
      - series: 'network_append_duration_seconds_count{host_name="a",result="appended"}'
        values: _x27 1x30
    alert_rule_test:
      - { eval_time: 29m, alertname: AllWritesFail, exp_alerts: [] }
    promql_expr_test:
      - expr: count(ALERTS{alertname="AllWritesFail",alertstate="firing"})
        eval_time: 25m
        exp_samples: [{ labels: "{}", value: 1 }]

  - name: a small volume has room, and then fills
    interval: 1m
    input_series:
      - series: 'network_disk_free_bytes{host_name="a"}'
        values: 900000000x30 50000000x30
      - series: 'network_disk_size_bytes{host_name="a"}'
        values: 1000000000x60
    alert_rule_test:
      - { eval_time: 29m, alertname: DiskAlmostFull, exp_alerts: [] }
    promql_expr_test:
      - expr: count(ALERTS{alertname="DiskAlmostFull",alertstate="firing"})
        eval_time: 55m
        exp_samples: [{ labels: "{}", value: 1 }]

  - name: a large disk has a twentieth left, and then a gigabyte
    interval: 1m
    input_series:
      - series: 'network_disk_free_bytes{host_name="a"}'
        values: 25000000000x30 1000000000x30
      - series: 'network_disk_size_bytes{host_name="a"}'
        values: 500000000000x60
    alert_rule_test:
      - { eval_time: 29m, alertname: DiskAlmostFull, exp_alerts: [] }
    promql_expr_test:
      - expr: count(ALERTS{alertname="DiskAlmostFull",alertstate="firing"})
        eval_time: 55m
        exp_samples: [{ labels: "{}", value: 1 }]

  - name: the disk is full
    interval: 1m
    input_series:
      - series: 'network_disk_full{host_name="a"}'
        values: 0x30 1x30
    alert_rule_test:
      - { eval_time: 29m, alertname: DiskFull, exp_alerts: [] }
    promql_expr_test:
      - expr: count(ALERTS{alertname="DiskFull",alertstate="firing"})
        eval_time: 55m
        exp_samples: [{ labels: "{}", value: 1 }]

  - name: the clock jumps
    interval: 1m
    input_series:
      - series: 'network_clock_doubted{host_name="a"}'
        values: 0x30 1x30
    alert_rule_test:
      - { eval_time: 29m, alertname: ClockDoubted, exp_alerts: [] }
    promql_expr_test:
      - expr: count(ALERTS{alertname="ClockDoubted",alertstate="firing"})
        eval_time: 55m
        exp_samples: [{ labels: "{}", value: 1 }]

  - name: a new installation gets its first backup after 70 minutes
    interval: 1m
    input_series:
      - series: 'network_backup_missing{host_name="a"}'
        values: 1x70 0x10
    alert_rule_test:
      - { eval_time: 29m, alertname: BackupMissing, exp_alerts: [] }
      - { eval_time: 75m, alertname: BackupMissing, exp_alerts: [] }
    promql_expr_test:
      - expr: count(ALERTS{alertname="BackupMissing",alertstate="firing"})
        eval_time: 65m
        exp_samples: [{ labels: "{}", value: 1 }]

  - name: the last backup becomes two days old
    interval: 1m
    input_series:
      - series: 'network_backup_age_seconds{host_name="a"}'
        values: 171000+60x60
    alert_rule_test:
      - { eval_time: 29m, alertname: BackupOld, exp_alerts: [] }
    promql_expr_test:
      - expr: count(ALERTS{alertname="BackupOld",alertstate="firing"})
        eval_time: 55m
        exp_samples: [{ labels: "{}", value: 1 }]

  - name: a backup finds too little room for those to come
    interval: 1m
    input_series:
      - series: 'network_backup_shortfall_bytes{host_name="a"}'
        values: 0x30 5000000000x30
    alert_rule_test:
      - { eval_time: 29m, alertname: BackupsLackRoom, exp_alerts: [] }
    promql_expr_test:
      - expr: count(ALERTS{alertname="BackupsLackRoom",alertstate="firing"})
        eval_time: 55m
        exp_samples: [{ labels: "{}", value: 1 }]

  - name: the copy to another machine becomes two days old
    interval: 1m
    input_series:
      - series: 'network_trouble{host_name="a",kind="backup-copy-old"}'
        values: 0x30 1x30
    alert_rule_test:
      - { eval_time: 29m, alertname: BackupCopyOld, exp_alerts: [] }
    promql_expr_test:
      - expr: count(ALERTS{alertname="BackupCopyOld",alertstate="firing"})
        eval_time: 55m
        exp_samples: [{ labels: "{}", value: 1 }]

  - name: a trial restore fails
    interval: 1m
    input_series:
      - series: 'network_trouble{host_name="a",kind="trial-restore-failed"}'
        values: 0x30 1x30
    alert_rule_test:
      - { eval_time: 29m, alertname: BackupDutyUndone, exp_alerts: [] }
    promql_expr_test:
      - expr: count(ALERTS{alertname="BackupDutyUndone",alertstate="firing"})
        eval_time: 55m
        exp_samples: [{ labels: "{}", value: 1 }]

  - name: an e-mail waits for more than an hour
    interval: 1m
    input_series:
      - series: 'network_mail_age_seconds{host_name="a"}'
        values: 0+60x90
    alert_rule_test:
      - { eval_time: 59m, alertname: MailUndelivered, exp_alerts: [] }
    promql_expr_test:
      - expr: count(ALERTS{alertname="MailUndelivered",alertstate="firing"})
        eval_time: 70m
        exp_samples: [{ labels: "{}", value: 1 }]

  - name: the certificate enters its last 14 days
    interval: 1m
    input_series:
      - series: 'network_certificate_remaining_seconds{host_name="a"}'
        values: 1211400-60x60
    alert_rule_test:
      - { eval_time: 29m, alertname: CertificateExpires, exp_alerts: [] }
    promql_expr_test:
      - expr: count(ALERTS{alertname="CertificateExpires",alertstate="firing"})
        eval_time: 55m
        exp_samples: [{ labels: "{}", value: 1 }]

  - name: a failover fails some writes, and later they keep failing
    interval: 1m
    input_series:
      - series: 'network_append_duration_seconds_count{host_name="a",result="failed"}'
        values: _x20 4 20x8 30+10x30
    alert_rule_test:
      - { eval_time: 29m, alertname: WritesFail, exp_alerts: [] }
    promql_expr_test:
      - expr: count(ALERTS{alertname="WritesFail",alertstate="firing"})
        eval_time: 55m
        exp_samples: [{ labels: "{}", value: 1 }]

  - name: conflicts are rare, and then steady
    interval: 1m
    input_series:
      - series: 'network_append_duration_seconds_count{host_name="a",result="stale"}'
        values: 1+1x29 90+60x30
    alert_rule_test:
      - { eval_time: 29m, alertname: WriteConflicts, exp_alerts: [] }
    promql_expr_test:
      - expr: count(ALERTS{alertname="WriteConflicts",alertstate="firing"})
        eval_time: 55m
        exp_samples: [{ labels: "{}", value: 1 }]

  - name: one query in 15 becomes slow
    interval: 1m
    input_series:
      - series: 'db_client_operation_duration_seconds_bucket{db_client_connection_pool_name="reads",le="0.01"}'
        values: 15+15x29 464+14x30
      - series: 'db_client_operation_duration_seconds_bucket{db_client_connection_pool_name="reads",le="0.5"}'
        values: 15+15x29 464+14x30
      - series: 'db_client_operation_duration_seconds_bucket{db_client_connection_pool_name="reads",le="1"}'
        values: 15+15x60
      - series: 'db_client_operation_duration_seconds_bucket{db_client_connection_pool_name="reads",le="+Inf"}'
        values: 15+15x60
    alert_rule_test:
      - { eval_time: 29m, alertname: SlowQueries, exp_alerts: [] }
    promql_expr_test:
      - expr: count(ALERTS{alertname="SlowQueries",alertstate="firing"})
        eval_time: 55m
        exp_samples: [{ labels: "{}", value: 1 }]

  - name: the small pool fills while the large one has room
    interval: 1m
    input_series:
      - series: 'db_client_connection_count{db_client_connection_pool_name="reads",db_client_connection_state="used"}'
        values: 8x60
      - series: 'db_client_connection_count{db_client_connection_pool_name="reads",db_client_connection_state="idle"}'
        values: 24x60
      - series: 'db_client_connection_max{db_client_connection_pool_name="reads"}'
        values: 32x60
      - series: 'db_client_connection_count{db_client_connection_pool_name="writes",db_client_connection_state="used"}'
        values: 1x30 4x30
      - series: 'db_client_connection_max{db_client_connection_pool_name="writes"}'
        values: 4x60
    alert_rule_test:
      - { eval_time: 29m, alertname: ConnectionPoolFull, exp_alerts: [] }
    promql_expr_test:
      - expr: count(ALERTS{alertname="ConnectionPoolFull",alertstate="firing"})
        eval_time: 55m
        exp_samples: [{ labels: "{}", value: 1 }]

  - name: anchors come each minute, and then stop
    interval: 1m
    input_series:
      - series: 'network_unanchored_age_seconds{host_name="a"}'
        values: 65x30 125+60x30
    alert_rule_test:
      - { eval_time: 29m, alertname: AnchorsDelayed, exp_alerts: [] }
    promql_expr_test:
      - expr: count(ALERTS{alertname="AnchorsDelayed",alertstate="firing"})
        eval_time: 55m
        exp_samples: [{ labels: "{}", value: 1 }]

  - name: a message stays in the outbox
    interval: 1m
    input_series:
      - series: 'network_untold_age_seconds{host_name="a"}'
        values: 5x30 65+60x30
    alert_rule_test:
      - { eval_time: 29m, alertname: OutboxDelayed, exp_alerts: [] }
    promql_expr_test:
      - expr: count(ALERTS{alertname="OutboxDelayed",alertstate="firing"})
        eval_time: 55m
        exp_samples: [{ labels: "{}", value: 1 }]

  - name: changes are no longer queued
    interval: 1m
    input_series:
      - series: 'network_webhooks_behind_seconds{host_name="a"}'
        values: 2x30 62+60x30
    alert_rule_test:
      - { eval_time: 29m, alertname: WebhooksDelayed, exp_alerts: [] }
    promql_expr_test:
      - expr: count(ALERTS{alertname="WebhooksDelayed",alertstate="firing"})
        eval_time: 55m
        exp_samples: [{ labels: "{}", value: 1 }]
