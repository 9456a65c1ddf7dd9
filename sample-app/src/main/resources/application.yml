spring:
  application:
    name: sample
  cloud:
    inetutils:
      # Skips Spring Cloud's reverse DNS look-up of this machine's address, which can delay start-up
      ignored-interfaces: ".*"

# All of these are optional. Across machines, also set a secret: see application-secured.yml.
macula:
  gossip:
    cache:
      names: prices
    leader:
      enabled: true
    metadata:
      version: 1.0.0

management:
  endpoints:
    web:
      exposure:
        include: health, gossip, gossipdashboard, metrics, prometheus
  endpoint:
    gossip:
      access: unrestricted
    health:
      show-details: always
