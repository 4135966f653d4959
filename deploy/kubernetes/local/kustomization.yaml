# For kind, minikube or Docker Desktop: one instance of each component, and a mail server that only captures email.
# The steps are in docs/operations/deployment.md#try-it-in-a-local-cluster.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: warren
resources:
  - ../base
  - mailpit.yaml
patches:
  - path: broker.yaml
configMapGenerator:
  - name: settings
    literals:
      - NOTIFICATIONS_SMTP_HOST=mailpit
      - NOTIFICATIONS_SMTP_PORT=1025
      - NOTIFICATIONS_SMTP_TLS=none
      # Payments are simulated unless PAYMENTS_PROVIDER or a key of Stripe is set.
      - SHOP_STAGE=trial
