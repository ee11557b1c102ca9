# Three nodes on Kubernetes, with the embedded engine on a volume each. To deploy:
#   kubectl create namespace mesohub
#   # a CA, whose key no node needs: keep the folder safe, and out of the cluster
#   mesohub cert authority -o authority
#   # a certificate for each node, with the names by which the others reach it:
#   for i in 0 1 2; do mesohub cert node mesohub-$i --host mesohub-$i.mesohub.mesohub.svc.cluster.local --authority authority -o nodes; done
#   kubectl -n mesohub create secret generic mesohub-tls --from-file=authority/authority.pem --from-file=nodes
#   (umask 077; head -c 24 /dev/urandom | base64 | tr '+/' '-_' >client.token)
#   kubectl -n mesohub create secret generic mesohub-token --from-file=client.token
#   kubectl apply -f deploy/kubernetes/mesohub.yaml
# Of the secret mesohub-tls, a node sees only its own certificate and key, and the authority's certificate: a second container copies
# them. To renew certificates, update the secret; within two minutes every node reloads, without a restart.
# Build the image with deploy/docker/Dockerfile, push it to your registry, and put its name into both containers.
# The initial members are listed in the ConfigMap; later ones are added by `mesohub node add`, never by the number of pods, so
# scaling the set alone adds no member. These manifests are linted but have not been applied to a cluster.
apiVersion: v1
kind: Service
metadata:
  name: mesohub
  namespace: mesohub
  labels: {app: mesohub}
spec:
  # Gives each pod a name; nodes find each other before they are ready.
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: mesohub}
  ports:
    - {name: discovery, port: 5701}
    - {name: bus, port: 7201}
    - {name: internal, port: 7301}
---
apiVersion: v1
kind: Service
metadata:
  name: mesohub-clients
  namespace: mesohub
  labels: {app: mesohub}
spec:
  # Any node accepts any request; a follower proxies it to the leader.
  selector: {app: mesohub}
  ports:
    - {name: grpc, port: 8080, appProtocol: kubernetes.io/h2c}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: mesohub
  namespace: mesohub
spec:
  # Keeps a quorum of the three nodes available.
  maxUnavailable: 1
  selector:
    matchLabels: {app: mesohub}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: mesohub
  namespace: mesohub
data:
  # @POD@ and @NUMBER@ are replaced when a pod starts. node.number begins with 1.
  node.yaml.in: |
    node:
      id: "@POD@"
      number: @NUMBER@
    data: /var/lib/mesohub
    listen: 0.0.0.0:8080
    capacity: 18 GiB
    cluster:
      id: example
      members:
        - {id: mesohub-0, number: 1, host: mesohub-0.mesohub.mesohub.svc.cluster.local, discoveryPort: 5701, busPort: 7201, internalPort: 7301, public: "mesohub-0.mesohub.mesohub.svc.cluster.local:8080"}
        - {id: mesohub-1, number: 2, host: mesohub-1.mesohub.mesohub.svc.cluster.local, discoveryPort: 5701, busPort: 7201, internalPort: 7301, public: "mesohub-1.mesohub.mesohub.svc.cluster.local:8080"}
        - {id: mesohub-2, number: 3, host: mesohub-2.mesohub.mesohub.svc.cluster.local, discoveryPort: 5701, busPort: 7201, internalPort: 7301, public: "mesohub-2.mesohub.mesohub.svc.cluster.local:8080"}
    tls:
      certificate: /etc/mesohub/tls/current/node.pem
      key: /etc/mesohub/tls/current/node-key.pem
      authority: /etc/mesohub/tls/current/authority.pem
    security:
      tokens:
        - {principal: client, tokenFile: /etc/mesohub/token/client.token, rights: [read, put, delete, curate, admin]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: mesohub
  namespace: mesohub
spec:
  serviceName: mesohub
  replicas: 3
  # Start all pods together: a single node would wait for a quorum.
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: mesohub}
  template:
    metadata:
      labels: {app: mesohub}
    spec:
      # Pods do not use the Kubernetes API and must not be able to read the other nodes' keys.
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsUser: 10001
        runAsNonRoot: true
        fsGroup: 10001
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {app: mesohub}
      containers:
        - name: mesohub
          image: mesohub:0.5.0
          command: ["bash", "-c"]
          args:
            - |
              set -euo pipefail
              sed "s/@POD@/$POD/g; s/@NUMBER@/$((${POD##*-} + 1))/g" /etc/mesohub/node.yaml.in >/tmp/node.yaml
              until [ -e /etc/mesohub/tls/current ]; do sleep 1; done
              loaded=$(readlink /etc/mesohub/tls/current)
              # The port opens after the node has begun to handle SIGHUP.
              while sleep 10; do
                current=$(readlink /etc/mesohub/tls/current)
                if [ "$current" != "$loaded" ] && (: </dev/tcp/127.0.0.1/8080) 2>/dev/null; then
                  loaded=$current
                  kill -HUP 1
                fi
              done &
              exec java -jar /opt/mesohub/mesohub.jar serve --config /tmp/node.yaml
          env:
            - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
          ports:
            - {name: grpc, containerPort: 8080}
            - {name: discovery, containerPort: 5701}
            - {name: bus, containerPort: 7201}
            - {name: internal, containerPort: 7301}
          resources:
            requests: {cpu: 500m, memory: 1Gi}
            limits: {memory: 2Gi}
          # An hour: at the cluster's first start a node opens this port when all the others are running.
          startupProbe:
            httpGet: {path: /health/live, port: grpc}
            periodSeconds: 2
            failureThreshold: 1800
          livenessProbe:
            httpGet: {path: /health/live, port: grpc}
            periodSeconds: 10
            timeoutSeconds: 6
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /health/ready, port: grpc}
            periodSeconds: 5
            timeoutSeconds: 6
          volumeMounts:
            - {name: data, mountPath: /var/lib/mesohub}
            - {name: config, mountPath: /etc/mesohub/node.yaml.in, subPath: node.yaml.in, readOnly: true}
            - {name: own-tls, mountPath: /etc/mesohub/tls, readOnly: true}
            - {name: token, mountPath: /etc/mesohub/token, readOnly: true}
        # Kubernetes updates a secret only where it is mounted whole.
        - name: certificates
          image: mesohub:0.5.0
          command: ["bash", "-c"]
          args:
            - |
              set -euo pipefail
              trap exit TERM
              umask 077
              cd /own
              while true; do
                secret=$(realpath /secret/..data)
                version=$(basename "$secret")
                if [ "$(readlink current)" != "$version" ]; then
                  mkdir -p "./$version"
                  cp -f "$secret/authority.pem" "./$version/authority.pem"
                  cp -f "$secret/$POD.pem" "./$version/node.pem"
                  cp -f "$secret/$POD-key.pem" "./$version/node-key.pem"
                  ln -sfn "$version" next
                  mv -T next current
                fi
                sleep 10
              done
          env:
            - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
          resources:
            requests: {cpu: 5m, memory: 16Mi}
            limits: {memory: 32Mi}
          volumeMounts:
            - {name: tls, mountPath: /secret, readOnly: true}
            - {name: own-tls, mountPath: /own}
      volumes:
        - name: own-tls
          emptyDir: {medium: Memory}
        - name: config
          configMap: {name: mesohub}
        - name: tls
          secret: {secretName: mesohub-tls, defaultMode: 0440}
        - name: token
          secret: {secretName: mesohub-token, defaultMode: 0440}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 20Gi}
