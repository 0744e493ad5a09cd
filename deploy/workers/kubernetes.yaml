# Workers for runs and searches. docs/experiments/many-machines.md describes the Secret that they need.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: netreel-worker
  namespace: netreel
spec:
  # `replicas` is left to keda.yaml, or to `kubectl scale`.
  selector:
    matchLabels: { app: netreel-worker }
  template:
    metadata:
      labels: { app: netreel-worker }
      annotations: { prometheus.io/scrape: "true", prometheus.io/port: "9464" }
    spec:
      # Longer than --grace, so that unfinished jobs are requeued before the pod is killed.
      terminationGracePeriodSeconds: 120
      automountServiceAccountToken: false
      enableServiceLinks: false
      # The pod's pause container then reaps what killed jobs leave.
      shareProcessNamespace: true
      securityContext: { runAsNonRoot: true, runAsUser: 1000, seccompProfile: { type: RuntimeDefault } }
      containers:
        - name: worker
          image: netreel:0.12.0
          command: [netreel, worker]
          args: [--parallel=2, "--store=$(STORE)", --max-age=14d, "--metrics=0.0.0.0:9464", --grace=100s]
          envFrom:
            - secretRef: { name: netreel-worker }
          env:
            # Named here too, so that the pod does not start without it.
            - { name: STORE, valueFrom: { secretKeyRef: { name: netreel-worker, key: STORE } } }
          ports:
            - { name: metrics, containerPort: 9464 }
          livenessProbe:
            { httpGet: { path: /healthz, port: metrics }, initialDelaySeconds: 30, timeoutSeconds: 10 }
          readinessProbe:
            { httpGet: { path: /readyz, port: metrics }, timeoutSeconds: 10 }
          resources:
            requests: { cpu: "2", memory: 2Gi }
            limits: { memory: 4Gi }
          securityContext:
            { readOnlyRootFilesystem: true, allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
          volumeMounts:
            - { name: scratch, mountPath: /tmp }
      volumes:
        - { name: scratch, emptyDir: {} }
---
apiVersion: v1
kind: Service
metadata:
  name: netreel-worker
  namespace: netreel
spec:
  selector: { app: netreel-worker }
  ports:
    - { name: metrics, port: 9464, targetPort: metrics }
