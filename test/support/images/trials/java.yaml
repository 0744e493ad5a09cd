# A Java service, which the JVM compiles from its source.
hosts: 3
images: real
steps:
  - include: shared/counter.yaml
    with: { image: test/java-counter }
