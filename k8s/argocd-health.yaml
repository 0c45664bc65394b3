# ArgoCD's health check for BatonCluster resources: kubectl -n argocd patch configmap argocd-cm --patch-file k8s/argocd-health.yaml
data:
  resource.customizations.health.pgbaton.io_BatonCluster: |
    if obj.status == nil or obj.status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "The operator has not seen this version yet." }
    end
    local conditions = {}
    for _, condition in ipairs(obj.status.conditions) do
      conditions[condition.type] = condition
    end
    if conditions.Accepted.status == "False" then
      return { status = "Degraded", message = conditions.Accepted.message }
    elseif conditions.Accepted.status ~= "True" then
      return { status = "Progressing", message = conditions.Accepted.message }
    elseif conditions.Progressing.status == "True" then
      return { status = "Progressing", message = conditions.Progressing.message }
    elseif conditions.Healthy.status == "True" then
      return { status = "Healthy", message = conditions.Ready.message }
    end
    return { status = "Degraded", message = conditions.Healthy.message }
