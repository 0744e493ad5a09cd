# The example of a browser test under a partition.
hosts: 2
images: real
share: ../../../../examples/playwright/app
steps:
  - include: ../../../../examples/playwright/partition.yaml
    with: { image: test/playwright }
