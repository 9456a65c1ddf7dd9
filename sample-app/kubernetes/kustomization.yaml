# Two applications that call each other. See docs/kubernetes.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - applications.yaml
  - service.yaml
  - network-policy.yaml
patches:
  - path: member.yaml
    target: { kind: Deployment }
secretGenerator:
  - name: macula-gossip
    envs: [secret.env]
    options: { disableNameSuffixHash: true }
