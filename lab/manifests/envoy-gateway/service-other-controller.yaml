# This Service has no loadBalancerClass, so another load balancer controller manages it and writes its status.
apiVersion: v1
kind: Service
metadata:
  name: someone-elses
  namespace: envoy-gateway-system
spec:
  type: LoadBalancer
  ports:
    - port: 443
      name: https
  selector:
    app: other
