spring:
  application:
    name: sample
  cloud:
    inetutils:
      # Skips Spring Cloud's reverse DNS look-up of this machine's address, which can delay start-up
      ignored-interfaces: ".*"

# Everything below macula.gossip has a default; the profile "secured" has a secret as well
macula:
  gossip:
    leader:
      enabled: ${sample.leader.${macula.gossip.connection-mode:distribution}:false}
    metadata:
      version: 1.0.0

# A leader needs links, so the sample has none in heartbeat mode
sample:
  leader:
    distribution: true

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
