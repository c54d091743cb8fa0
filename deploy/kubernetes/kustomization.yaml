# kubectl apply -k deploy/kubernetes; what to change first: deploy/kubernetes/README.md
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: network
resources: [namespace.yaml, silos.yaml, gateways.yaml, policies.yaml]
images:
  - name: network-backend
    newTag: 0.16.0
