# Merge these keys into Argo CD's ConfigMap. The first replaces the built-in health check of all CronJobs.
apiVersion: v1
kind: ConfigMap
metadata:
  name: argocd-cm
  namespace: argocd
data:
  resource.customizations.health.batch_CronJob: |
    local annotations = obj.metadata.annotations or {}
    local status = obj.status or {}
    local paused = obj.spec.suspend == true
    -- A handed-over CronJob is always suspended, and an annotation pauses it.
    if paused and annotations["minutehand.dev/scheduler"] == "minutehand" then
      paused = annotations["minutehand.dev/suspend"] == "true"
    end
    if paused then
      return { status = "Healthy", message = "The CronJob is suspended" }
    end
    if status.active ~= nil and #status.active > 0 then
      return { status = "Healthy", message = "A Job is running" }
    end
    if status.lastScheduleTime == nil then
      return { status = "Healthy", message = "No Job has started yet" }
    end
    if (status.lastSuccessfulTime or "") < status.lastScheduleTime then
      return { status = "Degraded", message = "The last Job did not succeed" }
    end
    return { status = "Healthy", message = "The last Job succeeded" }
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
