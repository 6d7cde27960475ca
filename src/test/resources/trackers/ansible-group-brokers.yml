all:
  vars: {kafka_version: 3.9.1}
  children:
    zookeepers:
      hosts:
        zookeeper1: {ansible_host: 127.60.2.11}
    brokers:
      hosts:
        kafka1: {ansible_host: 127.60.2.1}
        kafka2: {ansible_host: 127.60.2.2}
