# Tests the alerts with a network of this size on a bad day and on an ordinary one. bash deploy/lint.sh runs it with `promtool test rules`.
rule_files: [alerts.yaml]
evaluation_interval: 1m
tests:
  - name: the disk is full, and somebody writes once in five minutes
    interval: 1m
    input_series:
      - series: 'network_append_duration_seconds_count{host_name="a",result="failed"}'
        values: "0 0 0 0 0 1 1 1 1 1 2 2 2 2 2 3 3 3 3 3 4 4 4 4 4 5 5 5 5 5 6"
      - series: 'network_append_duration_seconds_count{host_name="a",result="appended"}'
        values: "100+0x30"
    alert_rule_test:
      - eval_time: 25m
        alertname: AllWritesFail
        exp_alerts:
          - exp_labels: { severity: page, host_name: a }
            exp_annotations:
              summary: "Every write to a in the last quarter of an hour has failed: the disk is full, or the database is away."
              runbook: docs/operate/runbook.md#writes-fail-or-conflict

  - name: some writes fail while others are recorded
    interval: 1m
    input_series:
      - series: 'network_append_duration_seconds_count{host_name="a",result="failed"}'
        values: "0+1x30"
      - series: 'network_append_duration_seconds_count{host_name="a",result="appended"}'
        values: "0+1x30"
    alert_rule_test:
      - { eval_time: 25m, alertname: AllWritesFail }

  - name: the disk fills, the certificate is not renewed, and no backup was made for nine days
    interval: 1m
    input_series:
      - series: 'network_disk_free_bytes{host_name="a"}'
        values: "1000000000+0x30"
      - series: 'network_disk_size_bytes{host_name="a"}'
        values: "50000000000+0x30"
      - series: 'network_certificate_remaining_seconds{host_name="a"}'
        values: "1000000-60x30"
      - series: 'network_backup_age_seconds{host_name="a"}'
        values: "777600+60x30"
    alert_rule_test:
      - eval_time: 20m
        alertname: DiskAlmostFull
        exp_alerts:
          - exp_labels: { severity: warn, host_name: a }
            exp_annotations:
              summary: "Less than a tenth, and less than 2 GiB, of the disk with the data folder of a is free."
              runbook: docs/operate/runbook.md#the-disk-is-full
      - eval_time: 20m
        alertname: CertificateExpires
        exp_alerts:
          - exp_labels: { severity: warn, host_name: a }
            exp_annotations:
              summary: "The certificate that a shows expires in less than 14 days."
              runbook: docs/operate/runbook.md#the-certificate-has-expired
      - eval_time: 20m
        alertname: BackupOld
        exp_alerts:
          - exp_labels: { severity: warn }
            exp_annotations:
              summary: "The last backup was made more than two days ago."
              runbook: docs/operate/runbook.md#the-last-backup-is-old

  - name: one process, at an address of its own, that is ready, while many drafts are written and none is published
    interval: 1m
    input_series:
      - series: 'httpcheck_status{http_status_class="2xx",http_url="http://localhost:8080/health/ready"}'
        values: "1+0x60"
      - series: 'network_decisions_total{concept="update",outcome="done"}'
        values: "0+5x60"
      - series: 'network_untold_appends{host_name="a"}'
        values: "0+0x60"
    alert_rule_test:
      - { eval_time: 50m, alertname: NoReadyGateway }
      - { eval_time: 50m, alertname: NoReadySilo }
      - { eval_time: 50m, alertname: NoInstanceReady }
      - { eval_time: 50m, alertname: FeedsStalled }

  - name: the same process when it is not ready
    interval: 1m
    input_series:
      - series: 'httpcheck_status{http_status_class="2xx",http_url="http://localhost:8080/health/ready"}'
        values: "1x5 0x30"
    alert_rule_test:
      - eval_time: 20m
        alertname: NoInstanceReady
        exp_alerts:
          - exp_labels: { severity: page }
            exp_annotations:
              summary: "No instance is ready: all requests fail."
              runbook: docs/operate/runbook.md#no-instance-is-ready
