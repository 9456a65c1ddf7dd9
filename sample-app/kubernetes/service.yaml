apiVersion: v1
kind: Service
metadata:
  name: gossip
spec:
  clusterIP: None
  publishNotReadyAddresses: true   # pods find each other before they are ready
  selector:
    macula.io/gossip: member       # every application has this label
  ports:
    - { name: gossip, port: 45892, protocol: UDP }
