# Recorded from old builds. The revisions of home nodes are resourceVersions, and were lowered in the same order.
# Format 1 (65ebaca5): the released Lease, without the resourceVersion in metallb.io/last-write.
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: metallb-controller, namespace: metallb-system}
spec: {holderIdentity: '', leaseDurationSeconds: 1, acquireTime: '2027-01-08T22:00:05.822214Z', renewTime: '2027-01-08T22:00:05.822214Z',
  leaseTransitions: 0}
---
# Format 1 (65ebaca5): the gossip Secret, with a placeholder key.
apiVersion: v1
kind: Secret
metadata: {name: memberlist, namespace: metallb-system}
data: {secretkey: QUFBQUFBQUFBQUFBQUFBQUFBQUFBQQ==}
type: Opaque
---
# Format 1 (65ebaca5): the pool annotation and the Assigned condition.
apiVersion: v1
kind: Service
metadata:
  name: format-1
  namespace: shop
  annotations: {metallb.io/ip-allocated-from-pool: green}
spec:
  ports:
  - {port: 80}
  type: LoadBalancer
  allocateLoadBalancerNodePorts: false
status:
  loadBalancer:
    ingress:
    - {ip: 192.0.2.21, ipMode: VIP}
  conditions:
  - {type: metallb.io/Assigned, status: 'True', lastTransitionTime: '2027-01-08T22:00:04Z', reason: Assigned, message: 'Assigned
      IP ["192.0.2.21"] from the pool "green"'}
---
# Format 2 (1178ec16) adds the address history.
apiVersion: v1
kind: Service
metadata:
  name: format-2
  namespace: shop
  annotations: {metallb.io/address-history: '192.0.2.22,192.0.2.12', metallb.io/ip-allocated-from-pool: green}
spec:
  ports:
  - {port: 80}
  type: LoadBalancer
  allocateLoadBalancerNodePorts: false
status:
  loadBalancer:
    ingress:
    - {ip: 192.0.2.22, ipMode: VIP}
  conditions:
  - {type: metallb.io/Assigned, status: 'True', lastTransitionTime: '2027-01-08T22:00:16Z', reason: Assigned, message: 'Assigned
      IP ["192.0.2.22"] from the pool "green"'}
---
# Format 2 (1178ec16): only the history remains after a change to ClusterIP and back.
apiVersion: v1
kind: Service
metadata:
  name: format-2-pending
  namespace: shop
  annotations: {metallb.io/address-history: 192.0.2.23}
spec:
  ports:
  - {port: 80}
  type: LoadBalancer
  allocateLoadBalancerNodePorts: false
status:
  loadBalancer: {}
---
# Format 3 (f5da388b) adds the home node.
apiVersion: v1
kind: Service
metadata:
  name: format-3
  namespace: shop
  annotations: {metallb.io/address-history: 192.0.2.24, metallb.io/home: node-b@7, metallb.io/ip-allocated-from-pool: green}
spec:
  ports:
  - {port: 80}
  type: LoadBalancer
  allocateLoadBalancerNodePorts: false
status:
  loadBalancer:
    ingress:
    - {ip: 192.0.2.24, ipMode: VIP}
  conditions:
  - {type: metallb.io/Assigned, status: 'True', lastTransitionTime: '2027-01-08T22:00:50Z', reason: Assigned, message: 'Assigned
      IP ["192.0.2.24"] from the pool "green"'}
---
# Format 6 (01b32dc6) adds the conditions, which remain when a tool resets the annotations.
apiVersion: v1
kind: Service
metadata:
  name: format-6
  namespace: shop
  annotations: {metallb.io/ip-allocated-from-pool: green}
spec:
  ports:
  - {port: 80}
  type: LoadBalancer
  allocateLoadBalancerNodePorts: false
status:
  loadBalancer:
    ingress:
    - {ip: 192.0.2.26, ipMode: VIP}
  conditions:
  - {type: metallb.io/Assigned, status: 'True', lastTransitionTime: '2027-01-08T22:01:36Z', reason: Assigned, message: 'Assigned
      IP ["192.0.2.26"] from the pool "green"'}
  - {type: metallb.io/Home, status: 'True', lastTransitionTime: '2027-01-08T22:01:42Z', reason: Selected, message: node-b@7}
  - {type: metallb.io/AddressHistory, status: 'True', lastTransitionTime: '2027-01-08T22:01:37Z', reason: Recorded,
    message: '192.0.2.26,192.0.2.16'}
---
# After a rollback from 01b32dc6 to f5da388b, only the annotations were updated.
apiVersion: v1
kind: Service
metadata:
  name: rolled-back
  namespace: shop
  annotations: {metallb.io/address-history: '192.0.2.29,192.0.2.19', metallb.io/home: node-b@7, metallb.io/ip-allocated-from-pool: green}
spec:
  ports:
  - {port: 80}
  type: LoadBalancer
  allocateLoadBalancerNodePorts: false
status:
  loadBalancer:
    ingress:
    - {ip: 192.0.2.29, ipMode: VIP}
  conditions:
  - {type: metallb.io/Assigned, status: 'True', lastTransitionTime: '2027-01-08T22:01:38Z', reason: Assigned, message: 'Assigned
      IP ["192.0.2.29"] from the pool "green"'}
  - {type: metallb.io/Home, status: 'True', lastTransitionTime: '2027-01-08T22:01:40Z', reason: Selected, message: node-a@5}
  - {type: metallb.io/AddressHistory, status: 'True', lastTransitionTime: '2027-01-08T22:01:38Z', reason: Recorded,
    message: 192.0.2.19}
---
# Its type was changed after that rollback, which left the conditions behind.
apiVersion: v1
kind: Service
metadata:
  name: retired
  namespace: shop
  annotations: {metallb.io/address-history: 192.0.2.18}
spec:
  ports:
  - {port: 80}
  type: ClusterIP
status:
  loadBalancer: {}
  conditions:
  - {type: metallb.io/Home, status: 'True', lastTransitionTime: '2027-01-08T22:01:39Z', reason: Selected, message: node-a@5}
  - {type: metallb.io/AddressHistory, status: 'True', lastTransitionTime: '2027-01-08T22:01:39Z', reason: Recorded,
    message: 192.0.2.18}
---
# Format 11 (e288d439) adds the reason of a Service that waits after a controller crash.
apiVersion: v1
kind: Service
metadata: {name: format-11, namespace: shop}
spec:
  ports:
  - {port: 80}
  type: LoadBalancer
  allocateLoadBalancerNodePorts: false
status:
  loadBalancer: {}
  conditions:
  - {type: metallb.io/Assigned, status: 'False', lastTransitionTime: '2027-01-09T15:47:04Z', reason: LeaderChange,
    message: 'the previous controller did not release its Lease, and may still be assigning an IP. The service gets
      its IP once that is ruled out, within 35 s'}
