# Gateways are stateless: no volume, no secret.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: gateway
  labels: { app: gateway }
spec:
  replicas: 2
  minReadySeconds: 5
  strategy: { rollingUpdate: { maxUnavailable: 0, maxSurge: 1 } }
  selector: { matchLabels: { app: gateway } }
  template:
    metadata: { labels: { app: gateway } }
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsNonRoot: true
        runAsUser: 1654
        runAsGroup: 1654
        seccompProfile: { type: RuntimeDefault }
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: { matchLabels: { app: gateway } }
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: { matchLabels: { app: gateway } }
      containers:
        - name: gateway
          image: network-backend:0.16.0
          env:
            # 768 MiB. The rest of the limit has room for the reader of files: at the limit, Kubernetes ends the whole container.
            - { name: DOTNET_GCHeapHardLimit, value: "0x30000000" }
            - { name: NETWORK_ROLE, value: api }
            - { name: NETWORK_SILOS, value: "silos:30000" }
            # Longer than load balancers need to notice that the instance is no longer ready.
            - { name: NETWORK_DRAIN_DELAY_SECONDS, value: "15" }
            - { name: NETWORK_DRAIN_SECONDS, value: "20" }
            # Set NETWORK_TRUSTED_PROXIES to the network of the ingress, so that rate limits apply to each client and not to the ingress.
            # Set NETWORK_PUBLIC_ADDRESS here and in silos.yaml. The gateway then warns if the ingress causes wrong links.
            - { name: NETWORK_OTLP_ENDPOINT, value: "http://collector.observability:4318" }
            - { name: OTEL_METRIC_EXPORT_INTERVAL, value: "15000" }
            - { name: POD_NAME, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            - { name: OTEL_RESOURCE_ATTRIBUTES, value: "network.role=api,host.name=$(POD_NAME)" }
          ports:
            - { name: http, containerPort: 8080 }
          startupProbe:
            httpGet: { path: /health/live, port: http }
            periodSeconds: 2
            failureThreshold: 30
          readinessProbe:
            httpGet: { path: /health/ready, port: http }
            periodSeconds: 5
            timeoutSeconds: 4
            failureThreshold: 2
          livenessProbe:
            httpGet: { path: /health/live, port: http }
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          resources:
            requests: { cpu: 500m, memory: 256Mi }
            limits: { memory: 1536Mi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
---
apiVersion: v1
kind: Service
metadata:
  name: gateway
  labels: { app: gateway }
spec:
  selector: { app: gateway }
  ports:
    - { name: http, port: 80, targetPort: http }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: gateway }
spec:
  maxUnavailable: 1
  selector: { matchLabels: { app: gateway } }
