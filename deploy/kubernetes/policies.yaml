# All traffic is denied except for the following. Adapt the places of the database, the ingress and the collector: deploy/kubernetes/README.md
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: nobody-reaches-anybody }
spec:
  podSelector: {}
  policyTypes: [Ingress, Egress]
---
# DNS and telemetry.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: everybody }
spec:
  podSelector: {}
  policyTypes: [Egress]
  egress:
    - to:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } }
        # NodeLocal DNSCache, if the cluster has it.
        - ipBlock: { cidr: 169.254.20.10/32 }
      ports:
        - { protocol: UDP, port: 53 }
        - { protocol: TCP, port: 53 }
    - to:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: observability } }
      ports:
        - { protocol: TCP, port: 4318 }
---
# Silos accept gateways on the gateway port, each other on the silo port, and health checks of the collector. They reach each other, the database and the internet.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: silo }
spec:
  podSelector: { matchLabels: { app: silo } }
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector: { matchLabels: { app: gateway } }
      ports:
        - { protocol: TCP, port: 30000 }
    - from:
        - podSelector: { matchLabels: { app: silo } }
      ports:
        - { protocol: TCP, port: 11111 }
    - from:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: observability } }
      ports:
        - { protocol: TCP, port: 8080 }
  egress:
    - to:
        - podSelector: { matchLabels: { app: silo } }
      ports:
        - { protocol: TCP, port: 11111 }
    - to:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: database } }
      ports:
        - { protocol: TCP, port: 5432 }
    # Imports, webhooks, WebSub and e-mail. A mail server inside the cluster or your network needs its own entry.
    - to:
        - ipBlock: { cidr: 0.0.0.0/0, except: [10.0.0.0/8, 100.64.0.0/10, 169.254.0.0/16, 172.16.0.0/12, 192.168.0.0/16] }
      ports:
        - { protocol: TCP, port: 25 }
        - { protocol: TCP, port: 80 }
        - { protocol: TCP, port: 443 }
        - { protocol: TCP, port: 465 }
        - { protocol: TCP, port: 587 }
        - { protocol: TCP, port: 1024, endPort: 65535 }
---
# Gateways accept the ingress and the collector. They reach silos and HTTPS on the internet, but not the database.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: gateway }
spec:
  podSelector: { matchLabels: { app: gateway } }
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: ingress } }
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: observability } }
      ports:
        - { protocol: TCP, port: 8080 }
  egress:
    - to:
        - podSelector: { matchLabels: { app: silo } }
      ports:
        - { protocol: TCP, port: 30000 }
    # The signing keys of --issuers.
    - to:
        - ipBlock: { cidr: 0.0.0.0/0, except: [10.0.0.0/8, 100.64.0.0/10, 169.254.0.0/16, 172.16.0.0/12, 192.168.0.0/16] }
      ports:
        - { protocol: TCP, port: 443 }
