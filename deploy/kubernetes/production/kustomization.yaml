# Runs two instances of each service, three broker nodes and three database instances. Configure it in settings.env.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: warren
resources:
  - ../base
  - ingress.yaml
configMapGenerator:
  - name: settings
    envs: [settings.env]
    # No service starts until settings.env has chosen the payment provider and how customers are notified.
    literals: [SHOP_STAGE=live]
patches:
  - target:
      kind: Deployment
    patch: |-
      - {op: add, path: /spec/replicas, value: 2}
  - path: broker.yaml
  - path: database.yaml
  - target:
      kind: Job
      name: setup
    patch: |-
      - {op: add, path: /spec/template/spec/containers/1/args/-, value: --nodes=3}
replacements:
  # Replace the tag before the registry, because the registry's address may also contain a colon.
  - source: &settings
      kind: ConfigMap
      name: settings
      fieldPath: data.WARREN_VERSION
    targets:
      - select:
          kind: Deployment
        fieldPaths:
          - spec.template.spec.initContainers.*.image
          - spec.template.spec.containers.*.image
        options: &tag
          delimiter: ":"
          index: 1
      - select:
          kind: Job
        fieldPaths:
          - spec.template.spec.containers.[name=topology].image
        options: *tag
  - source:
      <<: *settings
      fieldPath: data.WARREN_IMAGES
    targets:
      - select:
          kind: Deployment
        fieldPaths:
          - spec.template.spec.initContainers.*.image
          - spec.template.spec.containers.*.image
        options: &registry
          delimiter: "/"
          index: 0
      - select:
          kind: Job
        fieldPaths:
          - spec.template.spec.containers.[name=topology].image
        options: *registry
  - source:
      <<: *settings
      fieldPath: data.WARREN_HOST
    targets:
      - select:
          kind: Ingress
        fieldPaths:
          - spec.tls.0.hosts.0
          - spec.rules.0.host
  - source:
      <<: *settings
      fieldPath: data.WARREN_STORAGE_CLASS
    targets:
      - select:
          kind: RabbitmqCluster
        fieldPaths:
          - spec.persistence.storageClassName
        options: &new
          create: true
      - select:
          kind: Cluster
        fieldPaths:
          - spec.storage.storageClass
        options: *new
