# ArgoCD's health check for BatonCluster resources: kubectl -n argocd patch configmap argocd-cm --patch-file k8s/argocd-health.yaml
data:
  resource.customizations.health.pgbaton.io_BatonCluster: |
    if obj.status == nil or obj.status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "The operator has not seen this version yet." }
    end
    local conditions = {}
    for _, condition in ipairs(obj.status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local function get(name)
      return conditions[name] or { status = "Unknown", message = "The operator has not reported the condition " .. name .. " yet." }
    end
    local accepted, configured, progressing, healthy = get("Accepted"), get("Configured"), get("Progressing"), get("Healthy")
    if accepted.status == "False" then
      return { status = "Degraded", message = accepted.message }
    elseif configured.status == "False" then
      return { status = "Degraded", message = configured.message }
    elseif accepted.status ~= "True" then
      return { status = "Progressing", message = accepted.message }
    elseif progressing.status == "True" then
      return { status = "Progressing", message = progressing.message }
    elseif healthy.status ~= "True" then
      return { status = "Degraded", message = healthy.message }
    elseif configured.status ~= "True" then
      return { status = "Progressing", message = configured.message }
    elseif progressing.status ~= "False" then
      return { status = "Progressing", message = progressing.message }
    end
    return { status = "Healthy", message = get("Ready").message }
