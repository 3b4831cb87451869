# Adds the health check of Plans to Argo CD's ConfigMap:
# kubectl patch configmap argocd-cm -n argocd --patch-file argocd-cm.patch.yaml
data:
  resource.customizations.health.backups.cozystack.io_Plan: |
    -- Any other result than Healthy would hold a sync wave, so only a known problem gives one.
    local annotations = obj.metadata.annotations or {}
    if annotations["minutehand.dev/suspend"] == "true" then
      return { status = "Healthy", message = "The Plan is suspended" }
    end
    local message = "The health of this version of the Plan is not reported"
    for _, condition in ipairs((obj.status or {}).conditions or {}) do
      local generation = condition.observedGeneration
      if generation == nil or generation == obj.metadata.generation then
        if condition.type == "Error" and condition.status == "True" then
          return { status = "Degraded", message = condition.message }
        end
        if condition.type == "Healthy" then
          if condition.status == "False" then
            return { status = "Degraded", message = condition.message }
          end
          message = condition.message
        end
      end
    end
    return { status = "Healthy", message = message }
