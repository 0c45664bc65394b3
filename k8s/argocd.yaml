# An ArgoCD Application that keeps a cluster in sync with Git. Set your repository's URL and the overlay's path, then run:
# kubectl apply -f k8s/argocd.yaml
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: pgbaton-production
  namespace: argocd
spec:
  project: default
  source:
    repoURL: https://git.example.com/databases.git
    targetRevision: main
    path: k8s/overlays/production
  destination:
    server: https://kubernetes.default.svc
    namespace: pgbaton-production
  syncPolicy:
    automated: { prune: true, selfHeal: true }
