# A cluster on one machine: two silos, two gateways, PostgreSQL and monitoring. deploy/README.md
name: network-backend

x-hardened: &hardened
  restart: unless-stopped
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  # Docker's default driver never rotates its logs.
  logging: { driver: local }

x-program: &program
  <<: *hardened
  image: network-backend:0.16.0
  pull_policy: never
  # The operator's settings. An upgrade replaces compose.yaml, and leaves that file alone.
  env_file: [{ path: ./secrets/environment, required: false }]
  # Longer than the delay and the drain together.
  stop_grace_period: 30s
  healthcheck:
    test:
      - CMD
      - bash
      - -c
      - exec 3<>/dev/tcp/127.0.0.1/8080 && printf 'GET /health/ready HTTP/1.0\r\n\r\n' >&3 && head -n 1 <&3 | grep -q ' 200 '
    interval: 5s
    timeout: 4s
    retries: 3
    start_period: 60s

x-environment: &environment
  NETWORK_OTLP_ENDPOINT: http://collector:4318
  # The collector drops metrics after a minute without news.
  OTEL_METRIC_EXPORT_INTERVAL: "15000"
  NETWORK_DRAIN_SECONDS: "10"

x-silo: &silo
  <<: *program
  depends_on:
    database: { condition: service_healthy }
  secrets: [database, journal.key, keys.secret]

x-silo-environment: &silo-environment
  <<: *environment
  NETWORK_ROLE: silo
  NETWORK_EMPTY: "true"
  NETWORK_DATABASE_FILE: /run/secrets/database
  NETWORK_JOURNAL_KEY_FILE: /run/secrets/journal.key
  NETWORK_KEYS_SECRET_FILE: /run/secrets/keys.secret

x-gateway: &gateway
  <<: *program
  networks: [cluster, watching, outside]

x-gateway-environment: &gateway-environment
  <<: *environment
  NETWORK_ROLE: api
  NETWORK_SILOS: silos:30000
  # A reverse proxy on this machine reaches a published port from the bridge of the network "outside".
  NETWORK_TRUSTED_PROXIES: 172.30.54.1/32
  NETWORK_DRAIN_DELAY_SECONDS: "10"
  # Only silos send e-mail, so gateways do not get its password from the operator's settings.
  NETWORK_SMTP: ""

services:
  database:
    <<: *hardened
    # Another major version cannot open an existing volume.
    image: postgres:15.20-bookworm
    user: "999:999"
    shm_size: 256m
    stop_grace_period: 60s
    environment:
      # The superuser of the first start. Its password is removed afterwards: see the script.
      POSTGRES_USER: postgres
      POSTGRES_PASSWORD_FILE: /run/secrets/database-password
      POSTGRES_INITDB_ARGS: --data-checksums --encoding=UTF8
    secrets: [database-password]
    configs:
      - { source: database-role, target: /docker-entrypoint-initdb.d/10-network.sh }
    # From version 18 on, the image uses /var/lib/postgresql instead.
    volumes: ["database:/var/lib/postgresql/data"]
    tmpfs: ["/var/run/postgresql:uid=999,gid=999", /tmp]
    networks: [database]
    healthcheck:
      test: [CMD, pg_isready, --username, network, --dbname, network, --host, 127.0.0.1]
      interval: 5s
      timeout: 4s
      retries: 5
      start_period: 60s

  silo-1:
    <<: *silo
    environment:
      <<: *silo-environment
      NETWORK_ADVERTISE: 172.30.53.11
      OTEL_RESOURCE_ATTRIBUTES: network.role=silo,host.name=silo-1
    # The image's user owns this folder, so a new volume belongs to that user, too.
    volumes: ["silo-1:/home/app"]
    networks: { database: {}, watching: {}, outgoing: {}, cluster: { ipv4_address: 172.30.53.11, aliases: [silos] } }

  silo-2:
    <<: *silo
    environment:
      <<: *silo-environment
      NETWORK_ADVERTISE: 172.30.53.12
      OTEL_RESOURCE_ATTRIBUTES: network.role=silo,host.name=silo-2
    volumes: ["silo-2:/home/app"]
    networks: { database: {}, watching: {}, outgoing: {}, cluster: { ipv4_address: 172.30.53.12, aliases: [silos] } }

  gateway-1:
    <<: *gateway
    environment:
      <<: *gateway-environment
      OTEL_RESOURCE_ATTRIBUTES: network.role=api,host.name=gateway-1
    # For a reverse proxy with TLS on this machine.
    ports: ["127.0.0.1:8081:8080"]

  gateway-2:
    <<: *gateway
    environment:
      <<: *gateway-environment
      OTEL_RESOURCE_ATTRIBUTES: network.role=api,host.name=gateway-2
    ports: ["127.0.0.1:8082:8080"]

  collector:
    <<: *hardened
    image: otel/opentelemetry-collector-contrib:0.150.1
    command: [--config=/etc/otelcol-contrib/config.yaml]
    volumes: ["./observability/collector.yaml:/etc/otelcol-contrib/config.yaml:ro"]
    networks: [watching]

  prometheus:
    <<: *hardened
    image: prom/prometheus:v3.13.5
    command: [--config.file=/etc/prometheus/prometheus.yaml, --storage.tsdb.path=/prometheus, --storage.tsdb.retention.time=30d]
    volumes:
      - ./observability/prometheus.yaml:/etc/prometheus/prometheus.yaml:ro
      - ./observability/alerts.yaml:/etc/prometheus/alerts.yaml:ro
      - prometheus:/prometheus
    networks: [watching, outside]
    ports: ["127.0.0.1:9090:9090"]

  grafana:
    <<: *hardened
    image: grafana/grafana:12.4.15
    environment:
      GF_SECURITY_ADMIN_PASSWORD__FILE: /run/secrets/grafana-password
      GF_ANALYTICS_REPORTING_ENABLED: "false"
      GF_ANALYTICS_CHECK_FOR_UPDATES: "false"
      GF_PLUGINS_PREINSTALL_DISABLED: "true"
    secrets: [grafana-password]
    volumes:
      - ./observability/grafana-sources.yaml:/etc/grafana/provisioning/datasources/network.yaml:ro
      - ./observability/grafana-dashboards.yaml:/etc/grafana/provisioning/dashboards/network.yaml:ro
      - ./observability/dashboard.json:/etc/grafana/network/dashboard.json:ro
      - grafana:/var/lib/grafana
    tmpfs: [/tmp]
    networks: [watching, outside]
    ports: ["127.0.0.1:3000:3000"]

# Gateways cannot reach the database, and silos cannot be reached from outside: their ports listen on their address in the cluster only.
networks:
  database: { internal: true }
  cluster:
    internal: true
    ipam: { config: [{ subnet: 172.30.53.0/24 }] }
  watching: { internal: true }
  # Silos import news, call webhooks and send e-mail.
  outgoing: {}
  outside:
    ipam: { config: [{ subnet: 172.30.54.0/24, gateway: 172.30.54.1 }] }

volumes:
  database: {}
  silo-1: {}
  silo-2: {}
  prometheus: {}
  grafana: {}

configs:
  database-role: { file: ./postgres/create-role.sh }

# Created by deploy/secrets.sh.
secrets:
  database: { file: ./secrets/database }
  database-password: { file: ./secrets/database-password }
  journal.key: { file: ./secrets/journal.key }
  keys.secret: { file: ./secrets/keys.secret }
  grafana-password: { file: ./secrets/grafana-password }
