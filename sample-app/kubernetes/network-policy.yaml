apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: gossip
spec:
  podSelector:
    matchLabels: { macula.io/gossip: member }
  ingress:
    - from:
        - podSelector:
            matchLabels: { macula.io/gossip: member }
      ports:
        - { port: 45892, protocol: UDP }
        - { port: 9100, protocol: TCP }
    - ports:
        - { port: 8080, protocol: TCP }
