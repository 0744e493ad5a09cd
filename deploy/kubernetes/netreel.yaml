# One run over pods, for Kubernetes 1.26 or newer. Every part is a Job, so all pods end with the run, and the Job
# "conductor" fails if a check fails. It expects the Services "redis" and "nats" in the same namespace, and the image in
# a registry that the cluster can reach. Give Redis a volume, and "appendonly yes" with "appendfsync always".
apiVersion: v1
kind: ConfigMap
metadata: { name: netreel-run }
data:
  NETREEL_RUN: cluster
  NETREEL_REDIS: redis://redis:6379
  NETREEL_NATS: nats://nats:4222
  NETREEL_PATIENCE: forever
  NETREEL_METRICS: 0.0.0.0:9464
  NETREEL_LOG: info
---
apiVersion: batch/v1
kind: Job
metadata: { name: netreel-prepare }
spec:
  backoffLimit: 100
  podFailurePolicy:
    rules:
      - { action: Ignore, onPodConditions: [{ type: DisruptionTarget, status: "True" }] }
      - { action: FailJob, onExitCodes: { operator: In, values: [2, 3, 4] } }
  template:
    metadata: { labels: { app: netreel, part: prepare } }
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext: { runAsNonRoot: true, seccompProfile: { type: RuntimeDefault } }
      containers:
        - name: prepare
          image: netreel:0.12.0
          command: [netreel, cluster, prepare, $(NETREEL_RUN), tour.yaml]
          envFrom: [{ configMapRef: { name: netreel-run } }]
          securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
          resources: { requests: { cpu: 250m, memory: 256Mi } }
---
apiVersion: batch/v1
kind: Job
metadata: { name: host }
spec:
  # One pod for each host of the scenario.
  completionMode: Indexed
  completions: 3
  parallelism: 3
  backoffLimit: 100
  podFailurePolicy:
    rules:
      - { action: Ignore, onPodConditions: [{ type: DisruptionTarget, status: "True" }] }
      - { action: FailJob, onExitCodes: { operator: In, values: [2, 4] } }
  template:
    metadata: { labels: { app: netreel, part: host-agent } }
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext: { runAsNonRoot: true, seccompProfile: { type: RuntimeDefault } }
      containers:
        - name: host-agent
          image: netreel:0.12.0
          command: [sh, -c, 'NETREEL_NODES=host$((JOB_COMPLETION_INDEX + 1)) exec netreel cluster host-agent']
          envFrom: [{ configMapRef: { name: netreel-run } }]
          securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
          resources: { requests: { cpu: 250m, memory: 256Mi } }
          ports: [{ name: metrics, containerPort: 9464 }]
          readinessProbe: { httpGet: { path: /readyz, port: metrics } }
          livenessProbe: { httpGet: { path: /healthz, port: metrics }, timeoutSeconds: 10, failureThreshold: 30 }
---
apiVersion: batch/v1
kind: Job
metadata: { name: overlay }
spec:
  backoffLimit: 100
  podFailurePolicy:
    rules:
      - { action: Ignore, onPodConditions: [{ type: DisruptionTarget, status: "True" }] }
      - { action: FailJob, onExitCodes: { operator: In, values: [2, 4] } }
  template:
    metadata: { labels: { app: netreel, part: overlay } }
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext: { runAsNonRoot: true, seccompProfile: { type: RuntimeDefault } }
      containers:
        - name: overlay
          image: netreel:0.12.0
          command: [netreel, cluster, overlay]
          envFrom: [{ configMapRef: { name: netreel-run } }]
          env: [{ name: NETREEL_NODES, value: "overlay,router" }]
          securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
          resources: { requests: { cpu: 250m, memory: 256Mi } }
          ports: [{ name: metrics, containerPort: 9464 }]
          readinessProbe: { httpGet: { path: /readyz, port: metrics } }
          livenessProbe: { httpGet: { path: /healthz, port: metrics }, timeoutSeconds: 10, failureThreshold: 30 }
---
apiVersion: batch/v1
kind: Job
metadata: { name: conductor }
spec:
  backoffLimit: 100
  podFailurePolicy:
    rules:
      - { action: Ignore, onPodConditions: [{ type: DisruptionTarget, status: "True" }] }
      - { action: FailJob, onExitCodes: { operator: In, values: [1, 2, 4] } }
  template:
    metadata: { labels: { app: netreel, part: conductor } }
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext: { runAsNonRoot: true, seccompProfile: { type: RuntimeDefault } }
      containers:
        - name: conductor
          image: netreel:0.12.0
          command: [netreel, cluster, conductor]
          envFrom: [{ configMapRef: { name: netreel-run } }]
          securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
          resources: { requests: { cpu: 250m, memory: 256Mi } }
          ports: [{ name: metrics, containerPort: 9464 }]
          readinessProbe: { httpGet: { path: /readyz, port: metrics } }
          livenessProbe: { httpGet: { path: /healthz, port: metrics }, timeoutSeconds: 10, failureThreshold: 30 }
