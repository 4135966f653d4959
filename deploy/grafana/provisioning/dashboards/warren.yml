# Mount deploy/grafana/provisioning at /etc/grafana/provisioning, and deploy/grafana/dashboards at the path below.
# The data sources need PROMETHEUS_URL, LOKI_URL and JAEGER_URL in Grafana's environment.
apiVersion: 1
providers:
  - name: Warren
    type: file
    options:
      path: /etc/grafana/dashboards
