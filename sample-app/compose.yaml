# Three nodes that find each other on the bridge network which Compose makes for them:
#   mvn -pl sample-app -am package
#   cd sample-app && docker compose up --build --detach
#   curl localhost:8080/actuator/gossip

x-node: &node
  build:
    context: .
    args:
      BASE_IMAGE: ${BASE_IMAGE:-eclipse-temurin:17-jre}
  environment:
    # Only these containers are on the network. Anywhere else, set MACULA_GOSSIP_SECRET instead.
    MACULA_GOSSIP_TRUSTOPENCLUSTER: "true"

services:
  node1:
    <<: *node
    ports:
      - "127.0.0.1:8080:8080"
  node2: *node
  node3: *node
