# Scales the workers to the number of waiting and running jobs. Needs KEDA 2 in the cluster.
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  name: netreel-worker
  namespace: netreel
spec:
  scaleTargetRef: { name: netreel-worker }
  # The workers report the length of the queue, so one has to stay.
  minReplicaCount: 1
  maxReplicaCount: 20
  triggers:
    - type: metrics-api
      metadata:
        url: http://netreel-worker.netreel.svc:9464/healthz
        valueLocation: queue.demand
        # Jobs per pod: the worker's --parallel.
        targetValue: "2"
