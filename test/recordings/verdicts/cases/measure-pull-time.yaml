hosts: 1
steps:
  - host1: docker run -d --name db --health-cmd true --health-interval 100ms redis:7
  - wait: 2s
measure:
  cold-start: { until: { healthy: db }, at-least: 500ms }
