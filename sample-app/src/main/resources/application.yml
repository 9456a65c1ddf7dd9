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
    metadata:
      version: 1.0.0

management:
  endpoints:
    web:
      exposure:
        include: health, gossip, metrics, prometheus
  endpoint:
    gossip:
      access: unrestricted
    health:
      show-details: always
