# A StatefulSet, because each silo keeps anchors.log in its own volume. Silos find each other through the database.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: silo
  labels: { app: silo }
spec:
  serviceName: silos
  replicas: 2
  podManagementPolicy: Parallel
  # Cluster DNS may return old IP addresses for 30 seconds: gateways must find this silo before the next one is replaced.
  minReadySeconds: 40
  selector: { matchLabels: { app: silo } }
  template:
    metadata: { labels: { app: silo } }
    spec:
      automountServiceAccountToken: false
      # Kubernetes' variables for services may begin with NETWORK_, and an unknown option stops the start.
      enableServiceLinks: false
      # Longer than the drain. No load balancer sends requests to silos, so there is no delay before it.
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsNonRoot: true
        runAsUser: 1654
        runAsGroup: 1654
        fsGroup: 1654
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: { matchLabels: { app: silo } }
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: { matchLabels: { app: silo } }
      # Has no time limit, unlike a start: rebuilding a large read model can take long.
      initContainers:
        - name: prepare
          image: network-backend:0.16.0
          env:
            - { name: NETWORK_PREPARE, value: "true" }
            - { name: NETWORK_ROLE, value: silo }
            - { name: NETWORK_ADVERTISE, valueFrom: { fieldRef: { fieldPath: status.podIP } } }
            - { name: NETWORK_DATABASE_FILE, value: /etc/network-backend/database }
            - { name: NETWORK_JOURNAL_KEY_FILE, value: /etc/network-backend/journal.key }
            - { name: NETWORK_KEYS_SECRET_FILE, value: /etc/network-backend/keys.secret }
          resources:
            requests: { cpu: 500m, memory: 512Mi }
            limits: { memory: 1Gi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: data, mountPath: /home/app }
            - { name: secrets, mountPath: /etc/network-backend, readOnly: true }
      containers:
        - name: silo
          image: network-backend:0.16.0
          env:
            - { name: NETWORK_ROLE, value: silo }
            - { name: NETWORK_EMPTY, value: "true" }
            - { name: NETWORK_ADVERTISE, valueFrom: { fieldRef: { fieldPath: status.podIP } } }
            - { name: NETWORK_DATABASE_FILE, value: /etc/network-backend/database }
            - { name: NETWORK_JOURNAL_KEY_FILE, value: /etc/network-backend/journal.key }
            - { name: NETWORK_KEYS_SECRET_FILE, value: /etc/network-backend/keys.secret }
            - { name: NETWORK_DRAIN_SECONDS, value: "20" }
            - { name: NETWORK_OTLP_ENDPOINT, value: "http://collector.observability:4318" }
            - { name: OTEL_METRIC_EXPORT_INTERVAL, value: "15000" }
            - { name: POD_NAME, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            - { name: OTEL_RESOURCE_ATTRIBUTES, value: "network.role=silo,host.name=$(POD_NAME)" }
          ports:
            - { name: health, containerPort: 8080 }
            - { name: silo, containerPort: 11111 }
            - { name: gateway, containerPort: 30000 }
          # The database is prepared by then, but an old silo may still hold its lock for a while.
          startupProbe:
            httpGet: { path: /health/live, port: health }
            periodSeconds: 2
            failureThreshold: 300
          readinessProbe:
            httpGet: { path: /health/ready, port: health }
            periodSeconds: 5
            timeoutSeconds: 4
            failureThreshold: 2
          livenessProbe:
            httpGet: { path: /health/live, port: health }
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          resources:
            requests: { cpu: 500m, memory: 512Mi }
            limits: { memory: 1Gi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: data, mountPath: /home/app }
            - { name: secrets, mountPath: /etc/network-backend, readOnly: true }
      volumes:
        - name: secrets
          secret: { secretName: network-silo, defaultMode: 0440 }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 1Gi } }
---
# The name that gateways resolve. Includes silos that are not ready, because they still serve what they have in memory.
# Gateways probe each address on the gateway port, and leave out silos that hang or are declared dead.
apiVersion: v1
kind: Service
metadata:
  name: silos
  labels: { app: silo }
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app: silo }
  ports:
    - { name: gateway, port: 30000, targetPort: gateway }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: silo }
spec:
  maxUnavailable: 1
  selector: { matchLabels: { app: silo } }
