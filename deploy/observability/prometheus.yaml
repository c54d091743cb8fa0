global:
  scrape_interval: 15s
  evaluation_interval: 15s
rule_files: [alerts.yaml]
scrape_configs:
  - job_name: collector
    # Metrics already have labels for their instance.
    honor_labels: true
    static_configs:
      - targets: ["collector:9464"]
# Alerts reach nobody until you add an Alertmanager: deploy/observability/README.md#send-alerts-to-a-person
