# What every application's Deployment needs
apiVersion: apps/v1
kind: Deployment
metadata:
  name: any
spec:
  template:
    metadata:
      labels:
        macula.io/gossip: member
    spec:
      containers:
        - name: app
          env:
            - { name: MACULA_GOSSIP_PEERS, value: gossip }
            - { name: MACULA_GOSSIP_DISTRIBUTION_PORT, value: "9100" }
            - { name: JAVA_TOOL_OPTIONS, value: "-Dsun.net.inetaddr.ttl=2 -XX:+ExitOnOutOfMemoryError" }
          envFrom:
            - secretRef: { name: macula-gossip }
          startupProbe:
            httpGet: { path: /actuator/health/liveness, port: 8080 }
            periodSeconds: 2
            failureThreshold: 90
          livenessProbe:
            httpGet: { path: /actuator/health/liveness, port: 8080 }
            timeoutSeconds: 5
          readinessProbe:
            httpGet: { path: /actuator/health/readiness, port: 8080 }
            periodSeconds: 2
            timeoutSeconds: 5
