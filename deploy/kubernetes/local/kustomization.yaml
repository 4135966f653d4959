# For kind, minikube or Docker Desktop: one instance of each component, and a mail server that only captures email.
# Follow the steps for Kubernetes in docs/operations/deployment.md, with these differences:
# - You need no ingress controller, certificate, settings.env or keys of Stripe. Add settings to the literals below.
# - Build the images with "images=warren version=local" and without --push. Load them with "kind load docker-image" or
#   "minikube image load".
# - Run "kubectl -n warren port-forward service/order-service 8080", and open http://localhost:8080.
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
