# Each node of compose-cluster.yaml. conf/node.yaml describes all keys.
listen: 0.0.0.0:8080
mongo: mongodb://${MONGO_HOST}:27017/mesohub?directConnection=true
cache: {memcached: ["memcached:11211"]}
