/** Holds the kubectl command that messages suggest for an incomplete export. */

/** The command that exports all built-in kinds that the import reads. */
export const KUBECTL_EXPORT_COMMAND =
  "kubectl get no,ns,deploy,sts,ds,po,hpa,pdb,pc,pvc,pv,sc,svc,ing,ingressclass,cm,jobs,quota,limits,csinodes,mutatingwebhookconfigurations,validatingwebhookconfigurations -A -o json";
