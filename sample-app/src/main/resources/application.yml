spring:
  application:
    name: sample
  cloud:
    inetutils:
      # Skips Spring Cloud's reverse DNS look-up of this machine's address, which can delay start-up
      ignored-interfaces: ".*"

# All of these are optional
macula:
  gossip:
    # The defaults. That of addr depends on the protocol.
    # addr: 230.1.1.251
    # port: 45892
    # interval: 1500ms
    # ttl: 1
    # Across machines, give every node the same secret: set the environment variable
    # MACULA_GOSSIP_SECRET. With this line, as in the profile "secured", the variable is required.
    # secret: ${MACULA_GOSSIP_SECRET}
    # Without a secret, the cache, the leader and events work on one machine only. This
    # line says that the sample's instances share one. Without it or a secret, start-up fails.
    trust-open-cluster: false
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

logging:
  level:
    # LoadBalancer advises Caffeine for its cache, which the cluster's instances bypass
    org.springframework.cloud.loadbalancer.config.LoadBalancerCacheAutoConfiguration: error
