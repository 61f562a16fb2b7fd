# Three Cassandra nodes that talk to each other only over the lab-peers network. Clients use a second network, through
# local ports 9041 to 9043, so a node can be partitioned from its peers and still serve its clients.
name: lab
x-node: &node
  image: cassandra:5.0
  healthcheck:
    test: nodetool statusbinary | grep -q ^running
    interval: 5s
    timeout: 10s
    retries: 60
x-settings: &settings
  CASSANDRA_SEEDS: 172.30.7.11
  # With this snitch, a node that has the data normally serves the read itself instead of forwarding it.
  CASSANDRA_ENDPOINT_SNITCH: GossipingPropertyFileSnitch
  MAX_HEAP_SIZE: 512M
  HEAP_NEWSIZE: 128M

services:
  cassandra1:
    <<: *node
    container_name: cassandra1
    environment: { <<: *settings, CASSANDRA_LISTEN_ADDRESS: 172.30.7.11 }
    ports: ["127.0.0.1:9041:9042"]
    networks: { users: {}, peers: { ipv4_address: 172.30.7.11 } }
  # Nodes must join the cluster one at a time.
  cassandra2:
    <<: *node
    container_name: cassandra2
    environment: { <<: *settings, CASSANDRA_LISTEN_ADDRESS: 172.30.7.12 }
    ports: ["127.0.0.1:9042:9042"]
    networks: { users: {}, peers: { ipv4_address: 172.30.7.12 } }
    depends_on: { cassandra1: { condition: service_healthy } }
  cassandra3:
    <<: *node
    container_name: cassandra3
    environment: { <<: *settings, CASSANDRA_LISTEN_ADDRESS: 172.30.7.13 }
    ports: ["127.0.0.1:9043:9042"]
    networks: { users: {}, peers: { ipv4_address: 172.30.7.13 } }
    depends_on: { cassandra2: { condition: service_healthy } }

networks:
  users: {}
  peers:
    name: lab-peers
    # Internal, so that Docker never publishes the ports above through this network.
    internal: true
    ipam: { config: [{ subnet: 172.30.7.0/24 }] }
