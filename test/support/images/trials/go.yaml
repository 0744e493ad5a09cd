# A statically linked Go service.
hosts: 3
images: real
steps:
  - include: shared/counter.yaml
    with: { image: test/go-counter }
