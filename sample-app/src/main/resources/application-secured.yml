# With --spring.profiles.active=secured, start-up fails unless MACULA_GOSSIP_SECRET is set.
# Only nodes with the same secret can join.
macula:
  gossip:
    secret: ${MACULA_GOSSIP_SECRET}
