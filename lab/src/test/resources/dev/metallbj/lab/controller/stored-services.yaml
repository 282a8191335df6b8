# Format 1: the pool annotation and the Assigned condition.
apiVersion: v1
kind: Service
metadata:
  name: format-1
  namespace: shop
  annotations:
    metallb.io/ip-allocated-from-pool: green
spec: {type: LoadBalancer, allocateLoadBalancerNodePorts: false, ports: [{port: 80}]}
status:
  loadBalancer: {ingress: [{ip: 192.0.2.21}]}
  conditions:
    - {type: metallb.io/Assigned, status: 'True', reason: Assigned, lastTransitionTime: '2026-01-01T00:00:00Z',
       message: 'Assigned IP ["192.0.2.21"] from the pool "green"'}
---
# Format 2 adds the address history.
apiVersion: v1
kind: Service
metadata:
  name: format-2
  namespace: shop
  annotations:
    metallb.io/ip-allocated-from-pool: green
    metallb.io/address-history: 192.0.2.22,192.0.2.12
spec: {type: LoadBalancer, allocateLoadBalancerNodePorts: false, ports: [{port: 80}]}
status:
  loadBalancer: {ingress: [{ip: 192.0.2.22}]}
  conditions:
    - {type: metallb.io/Assigned, status: 'True', reason: Assigned, lastTransitionTime: '2026-01-01T00:00:00Z',
       message: 'Assigned IP ["192.0.2.22"] from the pool "green"'}
---
# Only the history remains after the status was cleared.
apiVersion: v1
kind: Service
metadata:
  name: format-2-pending
  namespace: shop
  annotations:
    metallb.io/address-history: 192.0.2.23
spec: {type: LoadBalancer, allocateLoadBalancerNodePorts: false, ports: [{port: 80}]}
status:
  loadBalancer: {}
---
# Format 3 adds the home node.
apiVersion: v1
kind: Service
metadata:
  name: format-3
  namespace: shop
  annotations:
    metallb.io/ip-allocated-from-pool: green
    metallb.io/address-history: 192.0.2.24
    metallb.io/home: b@7
spec: {type: LoadBalancer, allocateLoadBalancerNodePorts: false, ports: [{port: 80}]}
status:
  loadBalancer: {ingress: [{ip: 192.0.2.24}]}
  conditions:
    - {type: metallb.io/Assigned, status: 'True', reason: Assigned, lastTransitionTime: '2026-01-01T00:00:00Z',
       message: 'Assigned IP ["192.0.2.24"] from the pool "green"'}
---
# Format 6 adds the conditions, which remain when a tool resets the annotations.
apiVersion: v1
kind: Service
metadata:
  name: format-6
  namespace: shop
  annotations:
    metallb.io/ip-allocated-from-pool: green
spec: {type: LoadBalancer, allocateLoadBalancerNodePorts: false, ports: [{port: 80}]}
status:
  loadBalancer: {ingress: [{ip: 192.0.2.26}]}
  conditions:
    - {type: metallb.io/Assigned, status: 'True', reason: Assigned, lastTransitionTime: '2026-01-01T00:00:00Z',
       message: 'Assigned IP ["192.0.2.26"] from the pool "green"'}
    - {type: metallb.io/Home, status: 'True', reason: Selected, lastTransitionTime: '2026-01-01T00:00:00Z',
       message: 'b@7'}
    - {type: metallb.io/AddressHistory, status: 'True', reason: Recorded, lastTransitionTime: '2026-01-01T00:00:00Z',
       message: '192.0.2.26,192.0.2.16'}
---
# After a rollback to format 5, only the annotations were updated.
apiVersion: v1
kind: Service
metadata:
  name: rolled-back
  namespace: shop
  annotations:
    metallb.io/ip-allocated-from-pool: green
    metallb.io/address-history: 192.0.2.29,192.0.2.19
    metallb.io/home: b@7
spec: {type: LoadBalancer, allocateLoadBalancerNodePorts: false, ports: [{port: 80}]}
status:
  loadBalancer: {ingress: [{ip: 192.0.2.29}]}
  conditions:
    - {type: metallb.io/Assigned, status: 'True', reason: Assigned, lastTransitionTime: '2026-01-01T00:00:00Z',
       message: 'Assigned IP ["192.0.2.29"] from the pool "green"'}
    - {type: metallb.io/Home, status: 'True', reason: Selected, lastTransitionTime: '2026-01-01T00:00:00Z',
       message: 'a@5'}
    - {type: metallb.io/AddressHistory, status: 'True', reason: Recorded, lastTransitionTime: '2026-01-01T00:00:00Z',
       message: '192.0.2.19'}
---
# Its type was changed after that rollback, which left the conditions behind.
apiVersion: v1
kind: Service
metadata:
  name: retired
  namespace: shop
  annotations:
    metallb.io/address-history: 192.0.2.18
spec: {type: ClusterIP, ports: [{port: 80}]}
status:
  loadBalancer: {}
  conditions:
    - {type: metallb.io/Home, status: 'True', reason: Selected, lastTransitionTime: '2026-01-01T00:00:00Z',
       message: 'a@5'}
    - {type: metallb.io/AddressHistory, status: 'True', reason: Recorded, lastTransitionTime: '2026-01-01T00:00:00Z',
       message: '192.0.2.18'}
