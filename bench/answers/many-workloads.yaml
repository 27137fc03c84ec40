domains:
  zone: {in: {none: [zone-a, zone-b, zone-c]}}
clusters:
  metal:
    platform: kubernetes
    management: kubernetes-api
    hosts:
      control-plane-4x16: {count: 3, cpu: 4, memory: 16GiB, in: {zone-a: cp-1, zone-b: cp-2, zone-c: cp-3}}
      worker-16x64: {count: 30, cpu: 16, memory: 64GiB, in: {zone-a: [worker-1, worker-4, worker-7, worker-10,
          worker-13, worker-16, worker-19, worker-22, worker-25, worker-28], zone-b: [worker-2, worker-5, worker-8,
          worker-11, worker-14, worker-17, worker-20, worker-23, worker-26, worker-29], zone-c: [worker-3, worker-6,
          worker-9, worker-12, worker-15, worker-18, worker-21, worker-24, worker-27, worker-30]}}
    instances:
      app0x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-1: 1, worker-2: 1}]}
      app1x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-3: 1, worker-4: 1}]}
      app2x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-5: 1, worker-6: 1}]}
      app3x: {count: 2, cpu: 0.001, memory: 1MiB, priority: 2000000000, apart: host, tolerationSeconds: never,
          maxUnavailable: 100%, in: {worker-7: 1, worker-8: 1}}
      app4x: {count: 2, cpu: 0.001, memory: 1MiB, maxUnavailable: 1, in: [worker-16x64, {worker-10: 1, worker-9: 1}]}
      app5x: {count: 2, cpu: 0.001, memory: 1MiB, maxUnavailable: 1, in: [worker-16x64, {worker-11: 1, worker-12: 1}]}
      app6x: {count: 2, cpu: 0.1, memory: 64MiB, in: {worker-13: 1, worker-14: 1}}
      app7x: {count: 2, cpu: 0.1, memory: 200MiB, priority: 2000000000, in: [worker-16x64, {worker-15: 1,
          worker-16: 1}]}
      app8x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-17: 1, worker-18: 1}]}
      app9x: {count: 2, cpu: 0.2, memory: 128MiB, start: 60s, maxSurge: 1, in: [worker-16x64, {worker-19: 1,
          worker-20: 1}]}
      app10x: {count: 2, cpu: 0.01, memory: 256MiB, in: [worker-16x64, {worker-21: 1, worker-22: 1}]}
      app11x: {count: 2, cpu: 0.01, memory: 64MiB, in: [worker-16x64, {worker-23: 1, worker-24: 1}]}
      app12x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-25: 1, worker-26: 1}]}
      app13x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-27: 1, worker-28: 1}]}
      app14x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-29: 1, worker-30: 1}]}
      app15x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-1: 1, worker-2: 1}]}
      app16x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-3: 1, worker-4: 1}]}
      app17x: {count: 2, cpu: 0.105, memory: 128MiB, in: [worker-16x64, {worker-5: 1, worker-6: 1}]}
      app18x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-7: 1, worker-8: 1}]}
      app19x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-10: 1, worker-9: 1}]}
      app20x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-11: 1, worker-12: 1}]}
      app21x: {count: 2, cpu: 0.001, memory: 1MiB, priority: 2000000000, apart: host, tolerationSeconds: never,
          maxUnavailable: 100%, in: {worker-13: 1, worker-14: 1}}
      app22x: {count: 2, cpu: 0.001, memory: 1MiB, maxUnavailable: 1, in: [worker-16x64, {worker-15: 1, worker-16: 1}]}
      app23x: {count: 2, cpu: 0.001, memory: 1MiB, maxUnavailable: 1, in: [worker-16x64, {worker-17: 1, worker-18: 1}]}
      app24x: {count: 2, cpu: 0.1, memory: 64MiB, in: {worker-19: 1, worker-20: 1}}
      app25x: {count: 2, cpu: 0.1, memory: 200MiB, priority: 2000000000, in: [worker-16x64, {worker-21: 1,
          worker-22: 1}]}
      app26x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-23: 1, worker-24: 1}]}
      app27x: {count: 2, cpu: 0.2, memory: 128MiB, start: 60s, maxSurge: 1, in: [worker-16x64, {worker-25: 1,
          worker-26: 1}]}
      app28x: {count: 2, cpu: 0.01, memory: 256MiB, in: [worker-16x64, {worker-27: 1, worker-28: 1}]}
      app29x: {count: 2, cpu: 0.01, memory: 64MiB, in: [worker-16x64, {worker-29: 1, worker-30: 1}]}
      app30x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-1: 1, worker-2: 1}]}
      app31x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-3: 1, worker-4: 1}]}
      app32x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-5: 1, worker-6: 1}]}
      app33x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-7: 1, worker-8: 1}]}
      app34x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-10: 1, worker-9: 1}]}
      app35x: {count: 2, cpu: 0.105, memory: 128MiB, in: [worker-16x64, {worker-11: 1, worker-12: 1}]}
      app36x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-13: 1, worker-14: 1}]}
      app37x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-15: 1, worker-16: 1}]}
      app38x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-17: 1, worker-18: 1}]}
      app39x: {count: 2, cpu: 0.001, memory: 1MiB, priority: 2000000000, apart: host, tolerationSeconds: never,
          maxUnavailable: 100%, in: {worker-19: 1, worker-20: 1}}
      app40x: {count: 2, cpu: 0.001, memory: 1MiB, maxUnavailable: 1, in: [worker-16x64, {worker-21: 1, worker-22: 1}]}
      app41x: {count: 2, cpu: 0.001, memory: 1MiB, maxUnavailable: 1, in: [worker-16x64, {worker-23: 1, worker-24: 1}]}
      app42x: {count: 2, cpu: 0.1, memory: 64MiB, in: {worker-25: 1, worker-26: 1}}
      app43x: {count: 2, cpu: 0.1, memory: 200MiB, priority: 2000000000, in: [worker-16x64, {worker-27: 1,
          worker-28: 1}]}
      app44x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-29: 1, worker-30: 1}]}
      app45x: {count: 2, cpu: 0.2, memory: 128MiB, start: 60s, maxSurge: 1, in: [worker-16x64, {worker-1: 1,
          worker-2: 1}]}
      app46x: {count: 2, cpu: 0.01, memory: 256MiB, in: [worker-16x64, {worker-3: 1, worker-4: 1}]}
      app47x: {count: 2, cpu: 0.01, memory: 64MiB, in: [worker-16x64, {worker-5: 1, worker-6: 1}]}
      app48x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-7: 1, worker-8: 1}]}
      app49x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-10: 1, worker-9: 1}]}
      app50x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-11: 1, worker-12: 1}]}
      app51x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-13: 1, worker-14: 1}]}
      app52x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-15: 1, worker-16: 1}]}
      app53x: {count: 2, cpu: 0.105, memory: 128MiB, in: [worker-16x64, {worker-17: 1, worker-18: 1}]}
      app54x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-19: 1, worker-20: 1}]}
      app55x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-21: 1, worker-22: 1}]}
      app56x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-23: 1, worker-24: 1}]}
      app57x: {count: 2, cpu: 0.001, memory: 1MiB, priority: 2000000000, apart: host, tolerationSeconds: never,
          maxUnavailable: 100%, in: {worker-25: 1, worker-26: 1}}
      app58x: {count: 2, cpu: 0.001, memory: 1MiB, maxUnavailable: 1, in: [worker-16x64, {worker-27: 1, worker-28: 1}]}
      app59x: {count: 2, cpu: 0.001, memory: 1MiB, maxUnavailable: 1, in: [worker-16x64, {worker-29: 1, worker-30: 1}]}
      app60x: {count: 2, cpu: 0.1, memory: 64MiB, in: {worker-1: 1, worker-2: 1}}
      app61x: {count: 2, cpu: 0.1, memory: 200MiB, priority: 2000000000, in: [worker-16x64, {worker-3: 1, worker-4: 1}]}
      app62x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-5: 1, worker-6: 1}]}
      app63x: {count: 2, cpu: 0.2, memory: 128MiB, start: 60s, maxSurge: 1, in: [worker-16x64, {worker-7: 1,
          worker-8: 1}]}
      app64x: {count: 2, cpu: 0.01, memory: 256MiB, in: [worker-16x64, {worker-10: 1, worker-9: 1}]}
      app65x: {count: 2, cpu: 0.01, memory: 64MiB, in: [worker-16x64, {worker-11: 1, worker-12: 1}]}
      app66x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-13: 1, worker-14: 1}]}
      app67x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-15: 1, worker-16: 1}]}
      app68x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-17: 1, worker-18: 1}]}
      app69x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-19: 1, worker-20: 1}]}
      app70x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-21: 1, worker-22: 1}]}
      app71x: {count: 2, cpu: 0.105, memory: 128MiB, in: [worker-16x64, {worker-23: 1, worker-24: 1}]}
      app72x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-25: 1, worker-26: 1}]}
      app73x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-27: 1, worker-28: 1}]}
      app74x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-29: 1, worker-30: 1}]}
      app75x: {count: 2, cpu: 0.001, memory: 1MiB, priority: 2000000000, apart: host, tolerationSeconds: never,
          maxUnavailable: 100%, in: {worker-1: 1, worker-2: 1}}
      app76x: {count: 2, cpu: 0.001, memory: 1MiB, maxUnavailable: 1, in: [worker-16x64, {worker-3: 1, worker-4: 1}]}
      app77x: {count: 2, cpu: 0.001, memory: 1MiB, maxUnavailable: 1, in: [worker-16x64, {worker-5: 1, worker-6: 1}]}
      app78x: {count: 2, cpu: 0.1, memory: 64MiB, in: {worker-7: 1, worker-8: 1}}
      app79x: {count: 2, cpu: 0.1, memory: 200MiB, priority: 2000000000, in: [worker-16x64, {worker-10: 1,
          worker-9: 1}]}
      app80x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-11: 1, worker-12: 1}]}
      app81x: {count: 2, cpu: 0.2, memory: 128MiB, start: 60s, maxSurge: 1, in: [worker-16x64, {worker-13: 1,
          worker-14: 1}]}
      app82x: {count: 2, cpu: 0.01, memory: 256MiB, in: [worker-16x64, {worker-15: 1, worker-16: 1}]}
      app83x: {count: 2, cpu: 0.01, memory: 64MiB, in: [worker-16x64, {worker-17: 1, worker-18: 1}]}
      app84x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-19: 1, worker-20: 1}]}
      app85x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-21: 1, worker-22: 1}]}
      app86x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-23: 1, worker-24: 1}]}
      app87x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-25: 1, worker-26: 1}]}
      app88x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-27: 1, worker-28: 1}]}
      app89x: {count: 2, cpu: 0.105, memory: 128MiB, in: [worker-16x64, {worker-29: 1, worker-30: 1}]}
      app90x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-1: 1, worker-2: 1}]}
      app91x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-3: 1, worker-4: 1}]}
      app92x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-5: 1, worker-6: 1}]}
      app93x: {count: 2, cpu: 0.001, memory: 1MiB, priority: 2000000000, apart: host, tolerationSeconds: never,
          maxUnavailable: 100%, in: {worker-7: 1, worker-8: 1}}
      app94x: {count: 2, cpu: 0.001, memory: 1MiB, maxUnavailable: 1, in: [worker-16x64, {worker-10: 1, worker-9: 1}]}
      app95x: {count: 2, cpu: 0.001, memory: 1MiB, maxUnavailable: 1, in: [worker-16x64, {worker-11: 1, worker-12: 1}]}
      app96x: {count: 2, cpu: 0.1, memory: 64MiB, in: {worker-13: 1, worker-14: 1}}
      app97x: {count: 2, cpu: 0.1, memory: 200MiB, priority: 2000000000, in: [worker-16x64, {worker-15: 1,
          worker-16: 1}]}
      app98x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-17: 1, worker-18: 1}]}
      app99x: {count: 2, cpu: 0.2, memory: 128MiB, start: 60s, maxSurge: 1, in: [worker-16x64, {worker-19: 1,
          worker-20: 1}]}
      app100x: {count: 2, cpu: 0.01, memory: 256MiB, in: [worker-16x64, {worker-21: 1, worker-22: 1}]}
      app101x: {count: 2, cpu: 0.01, memory: 64MiB, in: [worker-16x64, {worker-23: 1, worker-24: 1}]}
      app102x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-25: 1,
          worker-26: 1}]}
      app103x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-27: 1, worker-28: 1}]}
      app104x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-29: 1,
          worker-30: 1}]}
      app105x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-1: 1, worker-2: 1}]}
      app106x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-3: 1, worker-4: 1}]}
      app107x: {count: 2, cpu: 0.105, memory: 128MiB, in: [worker-16x64, {worker-5: 1, worker-6: 1}]}
      app108x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-7: 1, worker-8: 1}]}
      app109x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-10: 1, worker-9: 1}]}
      app110x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-11: 1, worker-12: 1}]}
      app111x: {count: 2, cpu: 0.001, memory: 1MiB, priority: 2000000000, apart: host, tolerationSeconds: never,
          maxUnavailable: 100%, in: {worker-13: 1, worker-14: 1}}
      app112x: {count: 2, cpu: 0.001, memory: 1MiB, maxUnavailable: 1, in: [worker-16x64, {worker-15: 1, worker-16: 1}]}
      app113x: {count: 2, cpu: 0.001, memory: 1MiB, maxUnavailable: 1, in: [worker-16x64, {worker-17: 1, worker-18: 1}]}
      app114x: {count: 2, cpu: 0.1, memory: 64MiB, in: {worker-19: 1, worker-20: 1}}
      app115x: {count: 2, cpu: 0.1, memory: 200MiB, priority: 2000000000, in: [worker-16x64, {worker-21: 1,
          worker-22: 1}]}
      app116x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-23: 1, worker-24: 1}]}
      app117x: {count: 2, cpu: 0.2, memory: 128MiB, start: 60s, maxSurge: 1, in: [worker-16x64, {worker-25: 1,
          worker-26: 1}]}
      app118x: {count: 2, cpu: 0.01, memory: 256MiB, in: [worker-16x64, {worker-27: 1, worker-28: 1}]}
      app119x: {count: 2, cpu: 0.01, memory: 64MiB, in: [worker-16x64, {worker-29: 1, worker-30: 1}]}
      app120x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-1: 1, worker-2: 1}]}
      app121x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-3: 1, worker-4: 1}]}
      app122x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-5: 1, worker-6: 1}]}
      app123x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-7: 1, worker-8: 1}]}
      app124x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-10: 1, worker-9: 1}]}
      app125x: {count: 2, cpu: 0.105, memory: 128MiB, in: [worker-16x64, {worker-11: 1, worker-12: 1}]}
      app126x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-13: 1, worker-14: 1}]}
      app127x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-15: 1, worker-16: 1}]}
      app128x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-17: 1, worker-18: 1}]}
      app129x: {count: 2, cpu: 0.001, memory: 1MiB, priority: 2000000000, apart: host, tolerationSeconds: never,
          maxUnavailable: 100%, in: {worker-19: 1, worker-20: 1}}
      app130x: {count: 2, cpu: 0.001, memory: 1MiB, maxUnavailable: 1, in: [worker-16x64, {worker-21: 1, worker-22: 1}]}
      app131x: {count: 2, cpu: 0.001, memory: 1MiB, maxUnavailable: 1, in: [worker-16x64, {worker-23: 1, worker-24: 1}]}
      app132x: {count: 2, cpu: 0.1, memory: 64MiB, in: {worker-25: 1, worker-26: 1}}
      app133x: {count: 2, cpu: 0.1, memory: 200MiB, priority: 2000000000, in: [worker-16x64, {worker-27: 1,
          worker-28: 1}]}
      app134x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-29: 1, worker-30: 1}]}
      app135x: {count: 2, cpu: 0.2, memory: 128MiB, start: 60s, maxSurge: 1, in: [worker-16x64, {worker-1: 1,
          worker-2: 1}]}
      app136x: {count: 2, cpu: 0.01, memory: 256MiB, in: [worker-16x64, {worker-3: 1, worker-4: 1}]}
      app137x: {count: 2, cpu: 0.01, memory: 64MiB, in: [worker-16x64, {worker-5: 1, worker-6: 1}]}
      app138x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-7: 1, worker-8: 1}]}
      app139x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-10: 1, worker-9: 1}]}
      app140x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-11: 1,
          worker-12: 1}]}
      app141x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-13: 1, worker-14: 1}]}
      app142x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-15: 1,
          worker-16: 1}]}
      app143x: {count: 2, cpu: 0.105, memory: 128MiB, in: [worker-16x64, {worker-17: 1, worker-18: 1}]}
      app144x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-19: 1, worker-20: 1}]}
      app145x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-21: 1, worker-22: 1}]}
      app146x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-23: 1, worker-24: 1}]}
      app147x: {count: 2, cpu: 0.001, memory: 1MiB, priority: 2000000000, apart: host, tolerationSeconds: never,
          maxUnavailable: 100%, in: {worker-25: 1, worker-26: 1}}
      app148x: {count: 2, cpu: 0.001, memory: 1MiB, maxUnavailable: 1, in: [worker-16x64, {worker-27: 1, worker-28: 1}]}
      app149x: {count: 2, cpu: 0.001, memory: 1MiB, maxUnavailable: 1, in: [worker-16x64, {worker-29: 1, worker-30: 1}]}
      app150x: {count: 2, cpu: 0.1, memory: 64MiB, in: {worker-1: 1, worker-2: 1}}
      app151x: {count: 2, cpu: 0.1, memory: 200MiB, priority: 2000000000, in: [worker-16x64, {worker-3: 1,
          worker-4: 1}]}
      app152x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-5: 1, worker-6: 1}]}
      app153x: {count: 2, cpu: 0.2, memory: 128MiB, start: 60s, maxSurge: 1, in: [worker-16x64, {worker-7: 1,
          worker-8: 1}]}
      app154x: {count: 2, cpu: 0.01, memory: 256MiB, in: [worker-16x64, {worker-10: 1, worker-9: 1}]}
      app155x: {count: 2, cpu: 0.01, memory: 64MiB, in: [worker-16x64, {worker-11: 1, worker-12: 1}]}
      app156x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-13: 1,
          worker-14: 1}]}
      app157x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-15: 1, worker-16: 1}]}
      app158x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-17: 1,
          worker-18: 1}]}
      app159x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-19: 1, worker-20: 1}]}
      app160x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-21: 1,
          worker-22: 1}]}
      app161x: {count: 2, cpu: 0.105, memory: 128MiB, in: [worker-16x64, {worker-23: 1, worker-24: 1}]}
      app162x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-25: 1, worker-26: 1}]}
      app163x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-27: 1, worker-28: 1}]}
      app164x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-29: 1, worker-30: 1}]}
      app165x: {count: 2, cpu: 0.001, memory: 1MiB, priority: 2000000000, apart: host, tolerationSeconds: never,
          maxUnavailable: 100%, in: {worker-1: 1, worker-2: 1}}
      app166x: {count: 2, cpu: 0.001, memory: 1MiB, maxUnavailable: 1, in: [worker-16x64, {worker-3: 1, worker-4: 1}]}
      app167x: {count: 2, cpu: 0.001, memory: 1MiB, maxUnavailable: 1, in: [worker-16x64, {worker-5: 1, worker-6: 1}]}
      app168x: {count: 2, cpu: 0.1, memory: 64MiB, in: {worker-7: 1, worker-8: 1}}
      app169x: {count: 2, cpu: 0.1, memory: 200MiB, priority: 2000000000, in: [worker-16x64, {worker-10: 1,
          worker-9: 1}]}
      app170x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-11: 1, worker-12: 1}]}
      app171x: {count: 2, cpu: 0.2, memory: 128MiB, start: 60s, maxSurge: 1, in: [worker-16x64, {worker-13: 1,
          worker-14: 1}]}
      app172x: {count: 2, cpu: 0.01, memory: 256MiB, in: [worker-16x64, {worker-15: 1, worker-16: 1}]}
      app173x: {count: 2, cpu: 0.01, memory: 64MiB, in: [worker-16x64, {worker-17: 1, worker-18: 1}]}
      app174x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-19: 1,
          worker-20: 1}]}
      app175x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-21: 1, worker-22: 1}]}
      app176x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-23: 1,
          worker-24: 1}]}
      app177x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-25: 1, worker-26: 1}]}
      app178x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-27: 1,
          worker-28: 1}]}
      app179x: {count: 2, cpu: 0.105, memory: 128MiB, in: [worker-16x64, {worker-29: 1, worker-30: 1}]}
      app180x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-1: 1, worker-2: 1}]}
      app181x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-3: 1, worker-4: 1}]}
      app182x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-5: 1, worker-6: 1}]}
      app183x: {count: 2, cpu: 0.001, memory: 1MiB, priority: 2000000000, apart: host, tolerationSeconds: never,
          maxUnavailable: 100%, in: {worker-7: 1, worker-8: 1}}
      app184x: {count: 2, cpu: 0.001, memory: 1MiB, maxUnavailable: 1, in: [worker-16x64, {worker-10: 1, worker-9: 1}]}
      app185x: {count: 2, cpu: 0.001, memory: 1MiB, maxUnavailable: 1, in: [worker-16x64, {worker-11: 1, worker-12: 1}]}
      app186x: {count: 2, cpu: 0.1, memory: 64MiB, in: {worker-13: 1, worker-14: 1}}
      app187x: {count: 2, cpu: 0.1, memory: 200MiB, priority: 2000000000, in: [worker-16x64, {worker-15: 1,
          worker-16: 1}]}
      app188x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-17: 1, worker-18: 1}]}
      app189x: {count: 2, cpu: 0.2, memory: 128MiB, start: 60s, maxSurge: 1, in: [worker-16x64, {worker-19: 1,
          worker-20: 1}]}
      app190x: {count: 2, cpu: 0.01, memory: 256MiB, in: [worker-16x64, {worker-21: 1, worker-22: 1}]}
      app191x: {count: 2, cpu: 0.01, memory: 64MiB, in: [worker-16x64, {worker-23: 1, worker-24: 1}]}
      app192x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-25: 1,
          worker-26: 1}]}
      app193x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-27: 1, worker-28: 1}]}
      app194x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-29: 1,
          worker-30: 1}]}
      app195x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-1: 1, worker-2: 1}]}
      app196x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-3: 1, worker-4: 1}]}
      app197x: {count: 2, cpu: 0.105, memory: 128MiB, in: [worker-16x64, {worker-5: 1, worker-6: 1}]}
      app198x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-7: 1, worker-8: 1}]}
      app199x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-10: 1, worker-9: 1}]}
      app200x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-11: 1, worker-12: 1}]}
      app201x: {count: 2, cpu: 0.001, memory: 1MiB, priority: 2000000000, apart: host, tolerationSeconds: never,
          maxUnavailable: 100%, in: {worker-13: 1, worker-14: 1}}
      app202x: {count: 2, cpu: 0.001, memory: 1MiB, maxUnavailable: 1, in: [worker-16x64, {worker-15: 1, worker-16: 1}]}
      app203x: {count: 2, cpu: 0.001, memory: 1MiB, maxUnavailable: 1, in: [worker-16x64, {worker-17: 1, worker-18: 1}]}
      app204x: {count: 2, cpu: 0.1, memory: 64MiB, in: {worker-19: 1, worker-20: 1}}
      app205x: {count: 2, cpu: 0.1, memory: 200MiB, priority: 2000000000, in: [worker-16x64, {worker-21: 1,
          worker-22: 1}]}
      app206x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-23: 1, worker-24: 1}]}
      app207x: {count: 2, cpu: 0.2, memory: 128MiB, start: 60s, maxSurge: 1, in: [worker-16x64, {worker-25: 1,
          worker-26: 1}]}
      app208x: {count: 2, cpu: 0.01, memory: 256MiB, in: [worker-16x64, {worker-27: 1, worker-28: 1}]}
      app209x: {count: 2, cpu: 0.01, memory: 64MiB, in: [worker-16x64, {worker-29: 1, worker-30: 1}]}
      app210x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-1: 1, worker-2: 1}]}
      app211x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-3: 1, worker-4: 1}]}
      app212x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-5: 1, worker-6: 1}]}
      app213x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-7: 1, worker-8: 1}]}
      app214x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-10: 1, worker-9: 1}]}
      app215x: {count: 2, cpu: 0.105, memory: 128MiB, in: [worker-16x64, {worker-11: 1, worker-12: 1}]}
      app216x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-13: 1, worker-14: 1}]}
      app217x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-15: 1, worker-16: 1}]}
      app218x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-17: 1, worker-18: 1}]}
      app219x: {count: 2, cpu: 0.001, memory: 1MiB, priority: 2000000000, apart: host, tolerationSeconds: never,
          maxUnavailable: 100%, in: {worker-19: 1, worker-20: 1}}
      app220x: {count: 2, cpu: 0.001, memory: 1MiB, maxUnavailable: 1, in: [worker-16x64, {worker-21: 1, worker-22: 1}]}
      app221x: {count: 2, cpu: 0.001, memory: 1MiB, maxUnavailable: 1, in: [worker-16x64, {worker-23: 1, worker-24: 1}]}
      app222x: {count: 2, cpu: 0.1, memory: 64MiB, in: {worker-25: 1, worker-26: 1}}
      app223x: {count: 2, cpu: 0.1, memory: 200MiB, priority: 2000000000, in: [worker-16x64, {worker-27: 1,
          worker-28: 1}]}
      app224x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-29: 1, worker-30: 1}]}
      app225x: {count: 2, cpu: 0.2, memory: 128MiB, start: 60s, maxSurge: 1, in: [worker-16x64, {worker-1: 1,
          worker-2: 1}]}
      app226x: {count: 2, cpu: 0.01, memory: 256MiB, in: [worker-16x64, {worker-3: 1, worker-4: 1}]}
      app227x: {count: 2, cpu: 0.01, memory: 64MiB, in: [worker-16x64, {worker-5: 1, worker-6: 1}]}
      app228x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-7: 1, worker-8: 1}]}
      app229x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-10: 1, worker-9: 1}]}
      app230x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-11: 1,
          worker-12: 1}]}
      app231x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-13: 1, worker-14: 1}]}
      app232x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-15: 1,
          worker-16: 1}]}
      app233x: {count: 2, cpu: 0.105, memory: 128MiB, in: [worker-16x64, {worker-17: 1, worker-18: 1}]}
      app234x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-19: 1, worker-20: 1}]}
      app235x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-21: 1, worker-22: 1}]}
      app236x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-23: 1, worker-24: 1}]}
      app237x: {count: 2, cpu: 0.001, memory: 1MiB, priority: 2000000000, apart: host, tolerationSeconds: never,
          maxUnavailable: 100%, in: {worker-25: 1, worker-26: 1}}
      app238x: {count: 2, cpu: 0.001, memory: 1MiB, maxUnavailable: 1, in: [worker-16x64, {worker-27: 1, worker-28: 1}]}
      app239x: {count: 2, cpu: 0.001, memory: 1MiB, maxUnavailable: 1, in: [worker-16x64, {worker-29: 1, worker-30: 1}]}
      app240x: {count: 2, cpu: 0.1, memory: 64MiB, in: {worker-1: 1, worker-2: 1}}
      app241x: {count: 2, cpu: 0.1, memory: 200MiB, priority: 2000000000, in: [worker-16x64, {worker-3: 1,
          worker-4: 1}]}
      app242x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-5: 1, worker-6: 1}]}
      app243x: {count: 2, cpu: 0.2, memory: 128MiB, start: 60s, maxSurge: 1, in: [worker-16x64, {worker-7: 1,
          worker-8: 1}]}
      app244x: {count: 2, cpu: 0.01, memory: 256MiB, in: [worker-16x64, {worker-10: 1, worker-9: 1}]}
      app245x: {count: 2, cpu: 0.01, memory: 64MiB, in: [worker-16x64, {worker-11: 1, worker-12: 1}]}
      app246x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-13: 1,
          worker-14: 1}]}
      app247x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-15: 1, worker-16: 1}]}
      app248x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-17: 1,
          worker-18: 1}]}
      app249x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-19: 1, worker-20: 1}]}
      app250x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-21: 1,
          worker-22: 1}]}
      app251x: {count: 2, cpu: 0.105, memory: 128MiB, in: [worker-16x64, {worker-23: 1, worker-24: 1}]}
      app252x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-25: 1, worker-26: 1}]}
      app253x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-27: 1, worker-28: 1}]}
      app254x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-29: 1, worker-30: 1}]}
      app255x: {count: 2, cpu: 0.001, memory: 1MiB, priority: 2000000000, apart: host, tolerationSeconds: never,
          maxUnavailable: 100%, in: {worker-1: 1, worker-2: 1}}
      app256x: {count: 2, cpu: 0.001, memory: 1MiB, maxUnavailable: 1, in: [worker-16x64, {worker-3: 1, worker-4: 1}]}
      app257x: {count: 2, cpu: 0.001, memory: 1MiB, maxUnavailable: 1, in: [worker-16x64, {worker-5: 1, worker-6: 1}]}
      app258x: {count: 2, cpu: 0.1, memory: 64MiB, in: {worker-7: 1, worker-8: 1}}
      app259x: {count: 2, cpu: 0.1, memory: 200MiB, priority: 2000000000, in: [worker-16x64, {worker-10: 1,
          worker-9: 1}]}
      app260x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-11: 1, worker-12: 1}]}
      app261x: {count: 2, cpu: 0.2, memory: 128MiB, start: 60s, maxSurge: 1, in: [worker-16x64, {worker-13: 1,
          worker-14: 1}]}
      app262x: {count: 2, cpu: 0.01, memory: 256MiB, in: [worker-16x64, {worker-15: 1, worker-16: 1}]}
      app263x: {count: 2, cpu: 0.01, memory: 64MiB, in: [worker-16x64, {worker-17: 1, worker-18: 1}]}
      app264x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-19: 1,
          worker-20: 1}]}
      app265x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-21: 1, worker-22: 1}]}
      app266x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-23: 1,
          worker-24: 1}]}
      app267x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-25: 1, worker-26: 1}]}
      app268x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-27: 1,
          worker-28: 1}]}
      app269x: {count: 2, cpu: 0.105, memory: 128MiB, in: [worker-16x64, {worker-29: 1, worker-30: 1}]}
      app270x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-1: 1, worker-2: 1}]}
      app271x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-3: 1, worker-4: 1}]}
      app272x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-5: 1, worker-6: 1}]}
      app273x: {count: 2, cpu: 0.001, memory: 1MiB, priority: 2000000000, apart: host, tolerationSeconds: never,
          maxUnavailable: 100%, in: {worker-7: 1, worker-8: 1}}
      app274x: {count: 2, cpu: 0.001, memory: 1MiB, maxUnavailable: 1, in: [worker-16x64, {worker-10: 1, worker-9: 1}]}
      app275x: {count: 2, cpu: 0.001, memory: 1MiB, maxUnavailable: 1, in: [worker-16x64, {worker-11: 1, worker-12: 1}]}
      app276x: {count: 2, cpu: 0.1, memory: 64MiB, in: {worker-13: 1, worker-14: 1}}
      app277x: {count: 2, cpu: 0.1, memory: 200MiB, priority: 2000000000, in: [worker-16x64, {worker-15: 1,
          worker-16: 1}]}
      app278x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-17: 1, worker-18: 1}]}
      app279x: {count: 2, cpu: 0.2, memory: 128MiB, start: 60s, maxSurge: 1, in: [worker-16x64, {worker-19: 1,
          worker-20: 1}]}
      app280x: {count: 2, cpu: 0.01, memory: 256MiB, in: [worker-16x64, {worker-21: 1, worker-22: 1}]}
      app281x: {count: 2, cpu: 0.01, memory: 64MiB, in: [worker-16x64, {worker-23: 1, worker-24: 1}]}
      app282x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-25: 1,
          worker-26: 1}]}
      app283x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-27: 1, worker-28: 1}]}
      app284x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-29: 1,
          worker-30: 1}]}
      app285x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-1: 1, worker-2: 1}]}
      app286x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-3: 1, worker-4: 1}]}
      app287x: {count: 2, cpu: 0.105, memory: 128MiB, in: [worker-16x64, {worker-5: 1, worker-6: 1}]}
      app288x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-7: 1, worker-8: 1}]}
      app289x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-10: 1, worker-9: 1}]}
      app290x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-11: 1, worker-12: 1}]}
      app291x: {count: 2, cpu: 0.001, memory: 1MiB, priority: 2000000000, apart: host, tolerationSeconds: never,
          maxUnavailable: 100%, in: {worker-13: 1, worker-14: 1}}
      app292x: {count: 2, cpu: 0.001, memory: 1MiB, maxUnavailable: 1, in: [worker-16x64, {worker-15: 1, worker-16: 1}]}
      app293x: {count: 2, cpu: 0.001, memory: 1MiB, maxUnavailable: 1, in: [worker-16x64, {worker-17: 1, worker-18: 1}]}
      app294x: {count: 2, cpu: 0.1, memory: 64MiB, in: {worker-19: 1, worker-20: 1}}
      app295x: {count: 2, cpu: 0.1, memory: 200MiB, priority: 2000000000, in: [worker-16x64, {worker-21: 1,
          worker-22: 1}]}
      app296x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-23: 1, worker-24: 1}]}
      app297x: {count: 2, cpu: 0.2, memory: 128MiB, start: 60s, maxSurge: 1, in: [worker-16x64, {worker-25: 1,
          worker-26: 1}]}
      app298x: {count: 2, cpu: 0.01, memory: 256MiB, in: [worker-16x64, {worker-27: 1, worker-28: 1}]}
      app299x: {count: 2, cpu: 0.01, memory: 64MiB, in: [worker-16x64, {worker-29: 1, worker-30: 1}]}
      app300x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-1: 1, worker-2: 1}]}
      app301x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-3: 1, worker-4: 1}]}
      app302x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-5: 1, worker-6: 1}]}
      app303x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-7: 1, worker-8: 1}]}
      app304x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-10: 1, worker-9: 1}]}
      app305x: {count: 2, cpu: 0.105, memory: 128MiB, in: [worker-16x64, {worker-11: 1, worker-12: 1}]}
      app306x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-13: 1, worker-14: 1}]}
      app307x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-15: 1, worker-16: 1}]}
      app308x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-17: 1, worker-18: 1}]}
      app309x: {count: 2, cpu: 0.001, memory: 1MiB, priority: 2000000000, apart: host, tolerationSeconds: never,
          maxUnavailable: 100%, in: {worker-19: 1, worker-20: 1}}
      app310x: {count: 2, cpu: 0.001, memory: 1MiB, maxUnavailable: 1, in: [worker-16x64, {worker-21: 1, worker-22: 1}]}
      app311x: {count: 2, cpu: 0.001, memory: 1MiB, maxUnavailable: 1, in: [worker-16x64, {worker-23: 1, worker-24: 1}]}
      app312x: {count: 2, cpu: 0.1, memory: 64MiB, in: {worker-25: 1, worker-26: 1}}
      app313x: {count: 2, cpu: 0.1, memory: 200MiB, priority: 2000000000, in: [worker-16x64, {worker-27: 1,
          worker-28: 1}]}
      app314x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-29: 1, worker-30: 1}]}
      app315x: {count: 2, cpu: 0.2, memory: 128MiB, start: 60s, maxSurge: 1, in: [worker-16x64, {worker-1: 1,
          worker-2: 1}]}
      app316x: {count: 2, cpu: 0.01, memory: 256MiB, in: [worker-16x64, {worker-3: 1, worker-4: 1}]}
      app317x: {count: 2, cpu: 0.01, memory: 64MiB, in: [worker-16x64, {worker-5: 1, worker-6: 1}]}
      app318x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-7: 1, worker-8: 1}]}
      app319x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-10: 1, worker-9: 1}]}
      app320x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-11: 1,
          worker-12: 1}]}
      app321x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-13: 1, worker-14: 1}]}
      app322x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-15: 1,
          worker-16: 1}]}
      app323x: {count: 2, cpu: 0.105, memory: 128MiB, in: [worker-16x64, {worker-17: 1, worker-18: 1}]}
      app324x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-19: 1, worker-20: 1}]}
      app325x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-21: 1, worker-22: 1}]}
      app326x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-23: 1, worker-24: 1}]}
      app327x: {count: 2, cpu: 0.001, memory: 1MiB, priority: 2000000000, apart: host, tolerationSeconds: never,
          maxUnavailable: 100%, in: {worker-25: 1, worker-26: 1}}
      app328x: {count: 2, cpu: 0.001, memory: 1MiB, maxUnavailable: 1, in: [worker-16x64, {worker-27: 1, worker-28: 1}]}
      app329x: {count: 2, cpu: 0.001, memory: 1MiB, maxUnavailable: 1, in: [worker-16x64, {worker-29: 1, worker-30: 1}]}
      app330x: {count: 2, cpu: 0.1, memory: 64MiB, in: {worker-1: 1, worker-2: 1}}
      app331x: {count: 2, cpu: 0.1, memory: 200MiB, priority: 2000000000, in: [worker-16x64, {worker-3: 1,
          worker-4: 1}]}
      app332x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-5: 1, worker-6: 1}]}
      app333x: {count: 2, cpu: 0.2, memory: 128MiB, start: 60s, maxSurge: 1, in: [worker-16x64, {worker-7: 1,
          worker-8: 1}]}
      app334x: {count: 2, cpu: 0.01, memory: 256MiB, in: [worker-16x64, {worker-10: 1, worker-9: 1}]}
      app335x: {count: 2, cpu: 0.01, memory: 64MiB, in: [worker-16x64, {worker-11: 1, worker-12: 1}]}
      app336x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-13: 1,
          worker-14: 1}]}
      app337x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-15: 1, worker-16: 1}]}
      app338x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-17: 1,
          worker-18: 1}]}
      app339x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-19: 1, worker-20: 1}]}
      app340x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-21: 1,
          worker-22: 1}]}
      app341x: {count: 2, cpu: 0.105, memory: 128MiB, in: [worker-16x64, {worker-23: 1, worker-24: 1}]}
      app342x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-25: 1, worker-26: 1}]}
      app343x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-27: 1, worker-28: 1}]}
      app344x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-29: 1, worker-30: 1}]}
      app345x: {count: 2, cpu: 0.001, memory: 1MiB, priority: 2000000000, apart: host, tolerationSeconds: never,
          maxUnavailable: 100%, in: {worker-1: 1, worker-2: 1}}
      app346x: {count: 2, cpu: 0.001, memory: 1MiB, maxUnavailable: 1, in: [worker-16x64, {worker-3: 1, worker-4: 1}]}
      app347x: {count: 2, cpu: 0.001, memory: 1MiB, maxUnavailable: 1, in: [worker-16x64, {worker-5: 1, worker-6: 1}]}
      app348x: {count: 2, cpu: 0.1, memory: 64MiB, in: {worker-7: 1, worker-8: 1}}
      app349x: {count: 2, cpu: 0.1, memory: 200MiB, priority: 2000000000, in: [worker-16x64, {worker-10: 1,
          worker-9: 1}]}
      app350x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-11: 1, worker-12: 1}]}
      app351x: {count: 2, cpu: 0.2, memory: 128MiB, start: 60s, maxSurge: 1, in: [worker-16x64, {worker-13: 1,
          worker-14: 1}]}
      app352x: {count: 2, cpu: 0.01, memory: 256MiB, in: [worker-16x64, {worker-15: 1, worker-16: 1}]}
      app353x: {count: 2, cpu: 0.01, memory: 64MiB, in: [worker-16x64, {worker-17: 1, worker-18: 1}]}
      app354x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-19: 1,
          worker-20: 1}]}
      app355x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-21: 1, worker-22: 1}]}
      app356x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-23: 1,
          worker-24: 1}]}
      app357x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-25: 1, worker-26: 1}]}
      app358x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-27: 1,
          worker-28: 1}]}
      app359x: {count: 2, cpu: 0.105, memory: 128MiB, in: [worker-16x64, {worker-29: 1, worker-30: 1}]}
      app360x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-1: 1, worker-2: 1}]}
      app361x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-3: 1, worker-4: 1}]}
      app362x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-5: 1, worker-6: 1}]}
      app363x: {count: 2, cpu: 0.001, memory: 1MiB, priority: 2000000000, apart: host, tolerationSeconds: never,
          maxUnavailable: 100%, in: {worker-7: 1, worker-8: 1}}
      app364x: {count: 2, cpu: 0.001, memory: 1MiB, maxUnavailable: 1, in: [worker-16x64, {worker-10: 1, worker-9: 1}]}
      app365x: {count: 2, cpu: 0.001, memory: 1MiB, maxUnavailable: 1, in: [worker-16x64, {worker-11: 1, worker-12: 1}]}
      app366x: {count: 2, cpu: 0.1, memory: 64MiB, in: {worker-13: 1, worker-14: 1}}
      app367x: {count: 2, cpu: 0.1, memory: 200MiB, priority: 2000000000, in: [worker-16x64, {worker-15: 1,
          worker-16: 1}]}
      app368x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-17: 1, worker-18: 1}]}
      app369x: {count: 2, cpu: 0.2, memory: 128MiB, start: 60s, maxSurge: 1, in: [worker-16x64, {worker-19: 1,
          worker-20: 1}]}
      app370x: {count: 2, cpu: 0.01, memory: 256MiB, in: [worker-16x64, {worker-21: 1, worker-22: 1}]}
      app371x: {count: 2, cpu: 0.01, memory: 64MiB, in: [worker-16x64, {worker-23: 1, worker-24: 1}]}
      app372x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-25: 1,
          worker-26: 1}]}
      app373x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-27: 1, worker-28: 1}]}
      app374x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-29: 1,
          worker-30: 1}]}
      app375x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-1: 1, worker-2: 1}]}
      app376x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-3: 1, worker-4: 1}]}
      app377x: {count: 2, cpu: 0.105, memory: 128MiB, in: [worker-16x64, {worker-5: 1, worker-6: 1}]}
      app378x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-7: 1, worker-8: 1}]}
      app379x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-10: 1, worker-9: 1}]}
      app380x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-11: 1, worker-12: 1}]}
      app381x: {count: 2, cpu: 0.001, memory: 1MiB, priority: 2000000000, apart: host, tolerationSeconds: never,
          maxUnavailable: 100%, in: {worker-13: 1, worker-14: 1}}
      app382x: {count: 2, cpu: 0.001, memory: 1MiB, maxUnavailable: 1, in: [worker-16x64, {worker-15: 1, worker-16: 1}]}
      app383x: {count: 2, cpu: 0.001, memory: 1MiB, maxUnavailable: 1, in: [worker-16x64, {worker-17: 1, worker-18: 1}]}
      app384x: {count: 2, cpu: 0.1, memory: 64MiB, in: {worker-19: 1, worker-20: 1}}
      app385x: {count: 2, cpu: 0.1, memory: 200MiB, priority: 2000000000, in: [worker-16x64, {worker-21: 1,
          worker-22: 1}]}
      app386x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-23: 1, worker-24: 1}]}
      app387x: {count: 2, cpu: 0.2, memory: 128MiB, start: 60s, maxSurge: 1, in: [worker-16x64, {worker-25: 1,
          worker-26: 1}]}
      app388x: {count: 2, cpu: 0.01, memory: 256MiB, in: [worker-16x64, {worker-27: 1, worker-28: 1}]}
      app389x: {count: 2, cpu: 0.01, memory: 64MiB, in: [worker-16x64, {worker-29: 1, worker-30: 1}]}
      app390x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-1: 1, worker-2: 1}]}
      app391x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-3: 1, worker-4: 1}]}
      app392x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-5: 1, worker-6: 1}]}
      app393x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-7: 1, worker-8: 1}]}
      app394x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-10: 1, worker-9: 1}]}
      app395x: {count: 2, cpu: 0.105, memory: 128MiB, in: [worker-16x64, {worker-11: 1, worker-12: 1}]}
      app396x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-13: 1, worker-14: 1}]}
      app397x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-15: 1, worker-16: 1}]}
      app398x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-17: 1, worker-18: 1}]}
      app399x: {count: 2, cpu: 0.001, memory: 1MiB, priority: 2000000000, apart: host, tolerationSeconds: never,
          maxUnavailable: 100%, in: {worker-19: 1, worker-20: 1}}
      app400x: {count: 2, cpu: 0.001, memory: 1MiB, maxUnavailable: 1, in: [worker-16x64, {worker-21: 1, worker-22: 1}]}
      app401x: {count: 2, cpu: 0.001, memory: 1MiB, maxUnavailable: 1, in: [worker-16x64, {worker-23: 1, worker-24: 1}]}
      app402x: {count: 2, cpu: 0.1, memory: 64MiB, in: {worker-25: 1, worker-26: 1}}
      app403x: {count: 2, cpu: 0.1, memory: 200MiB, priority: 2000000000, in: [worker-16x64, {worker-27: 1,
          worker-28: 1}]}
      app404x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-29: 1, worker-30: 1}]}
      app405x: {count: 2, cpu: 0.2, memory: 128MiB, start: 60s, maxSurge: 1, in: [worker-16x64, {worker-1: 1,
          worker-2: 1}]}
      app406x: {count: 2, cpu: 0.01, memory: 256MiB, in: [worker-16x64, {worker-3: 1, worker-4: 1}]}
      app407x: {count: 2, cpu: 0.01, memory: 64MiB, in: [worker-16x64, {worker-5: 1, worker-6: 1}]}
      app408x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-7: 1, worker-8: 1}]}
      app409x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-10: 1, worker-9: 1}]}
      app410x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-11: 1,
          worker-12: 1}]}
      app411x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-13: 1, worker-14: 1}]}
      app412x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-15: 1,
          worker-16: 1}]}
      app413x: {count: 2, cpu: 0.105, memory: 128MiB, in: [worker-16x64, {worker-17: 1, worker-18: 1}]}
      app414x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-19: 1, worker-20: 1}]}
      app415x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-21: 1, worker-22: 1}]}
      app416x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-23: 1, worker-24: 1}]}
      app417x: {count: 2, cpu: 0.001, memory: 1MiB, priority: 2000000000, apart: host, tolerationSeconds: never,
          maxUnavailable: 100%, in: {worker-25: 1, worker-26: 1}}
      app418x: {count: 2, cpu: 0.001, memory: 1MiB, maxUnavailable: 1, in: [worker-16x64, {worker-27: 1, worker-28: 1}]}
      app419x: {count: 2, cpu: 0.001, memory: 1MiB, maxUnavailable: 1, in: [worker-16x64, {worker-29: 1, worker-30: 1}]}
      app420x: {count: 2, cpu: 0.1, memory: 64MiB, in: {worker-1: 1, worker-2: 1}}
      app421x: {count: 2, cpu: 0.1, memory: 200MiB, priority: 2000000000, in: [worker-16x64, {worker-3: 1,
          worker-4: 1}]}
      app422x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-5: 1, worker-6: 1}]}
      app423x: {count: 2, cpu: 0.2, memory: 128MiB, start: 60s, maxSurge: 1, in: [worker-16x64, {worker-7: 1,
          worker-8: 1}]}
      app424x: {count: 2, cpu: 0.01, memory: 256MiB, in: [worker-16x64, {worker-10: 1, worker-9: 1}]}
      app425x: {count: 2, cpu: 0.01, memory: 64MiB, in: [worker-16x64, {worker-11: 1, worker-12: 1}]}
      app426x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-13: 1,
          worker-14: 1}]}
      app427x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-15: 1, worker-16: 1}]}
      app428x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-17: 1,
          worker-18: 1}]}
      app429x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-19: 1, worker-20: 1}]}
      app430x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-21: 1,
          worker-22: 1}]}
      app431x: {count: 2, cpu: 0.105, memory: 128MiB, in: [worker-16x64, {worker-23: 1, worker-24: 1}]}
      app432x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-25: 1, worker-26: 1}]}
      app433x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-27: 1, worker-28: 1}]}
      app434x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-29: 1, worker-30: 1}]}
      app435x: {count: 2, cpu: 0.001, memory: 1MiB, priority: 2000000000, apart: host, tolerationSeconds: never,
          maxUnavailable: 100%, in: {worker-1: 1, worker-2: 1}}
      app436x: {count: 2, cpu: 0.001, memory: 1MiB, maxUnavailable: 1, in: [worker-16x64, {worker-3: 1, worker-4: 1}]}
      app437x: {count: 2, cpu: 0.001, memory: 1MiB, maxUnavailable: 1, in: [worker-16x64, {worker-5: 1, worker-6: 1}]}
      app438x: {count: 2, cpu: 0.1, memory: 64MiB, in: {worker-7: 1, worker-8: 1}}
      app439x: {count: 2, cpu: 0.1, memory: 200MiB, priority: 2000000000, in: [worker-16x64, {worker-10: 1,
          worker-9: 1}]}
      app440x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-11: 1, worker-12: 1}]}
      app441x: {count: 2, cpu: 0.2, memory: 128MiB, start: 60s, maxSurge: 1, in: [worker-16x64, {worker-13: 1,
          worker-14: 1}]}
      app442x: {count: 2, cpu: 0.01, memory: 256MiB, in: [worker-16x64, {worker-15: 1, worker-16: 1}]}
      app443x: {count: 2, cpu: 0.01, memory: 64MiB, in: [worker-16x64, {worker-17: 1, worker-18: 1}]}
      app444x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-19: 1,
          worker-20: 1}]}
      app445x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-21: 1, worker-22: 1}]}
      app446x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-23: 1,
          worker-24: 1}]}
      app447x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-25: 1, worker-26: 1}]}
      app448x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-27: 1,
          worker-28: 1}]}
      app449x: {count: 2, cpu: 0.105, memory: 128MiB, in: [worker-16x64, {worker-29: 1, worker-30: 1}]}
      app450x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-1: 1, worker-2: 1}]}
      app451x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-3: 1, worker-4: 1}]}
      app452x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-5: 1, worker-6: 1}]}
      app453x: {count: 2, cpu: 0.001, memory: 1MiB, priority: 2000000000, apart: host, tolerationSeconds: never,
          maxUnavailable: 100%, in: {worker-7: 1, worker-8: 1}}
      app454x: {count: 2, cpu: 0.001, memory: 1MiB, maxUnavailable: 1, in: [worker-16x64, {worker-10: 1, worker-9: 1}]}
      app455x: {count: 2, cpu: 0.001, memory: 1MiB, maxUnavailable: 1, in: [worker-16x64, {worker-11: 1, worker-12: 1}]}
      app456x: {count: 2, cpu: 0.1, memory: 64MiB, in: {worker-13: 1, worker-14: 1}}
      app457x: {count: 2, cpu: 0.1, memory: 200MiB, priority: 2000000000, in: [worker-16x64, {worker-15: 1,
          worker-16: 1}]}
      app458x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-17: 1, worker-18: 1}]}
      app459x: {count: 2, cpu: 0.2, memory: 128MiB, start: 60s, maxSurge: 1, in: [worker-16x64, {worker-19: 1,
          worker-20: 1}]}
      app460x: {count: 2, cpu: 0.01, memory: 256MiB, in: [worker-16x64, {worker-21: 1, worker-22: 1}]}
      app461x: {count: 2, cpu: 0.01, memory: 64MiB, in: [worker-16x64, {worker-23: 1, worker-24: 1}]}
      app462x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-25: 1,
          worker-26: 1}]}
      app463x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-27: 1, worker-28: 1}]}
      app464x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-29: 1,
          worker-30: 1}]}
      app465x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-1: 1, worker-2: 1}]}
      app466x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-3: 1, worker-4: 1}]}
      app467x: {count: 2, cpu: 0.105, memory: 128MiB, in: [worker-16x64, {worker-5: 1, worker-6: 1}]}
      app468x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-7: 1, worker-8: 1}]}
      app469x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-10: 1, worker-9: 1}]}
      app470x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-11: 1, worker-12: 1}]}
      app471x: {count: 2, cpu: 0.001, memory: 1MiB, priority: 2000000000, apart: host, tolerationSeconds: never,
          maxUnavailable: 100%, in: {worker-13: 1, worker-14: 1}}
      app472x: {count: 2, cpu: 0.001, memory: 1MiB, maxUnavailable: 1, in: [worker-16x64, {worker-15: 1, worker-16: 1}]}
      app473x: {count: 2, cpu: 0.001, memory: 1MiB, maxUnavailable: 1, in: [worker-16x64, {worker-17: 1, worker-18: 1}]}
      app474x: {count: 2, cpu: 0.1, memory: 64MiB, in: {worker-19: 1, worker-20: 1}}
      app475x: {count: 2, cpu: 0.1, memory: 200MiB, priority: 2000000000, in: [worker-16x64, {worker-21: 1,
          worker-22: 1}]}
      app476x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-23: 1, worker-24: 1}]}
      app477x: {count: 2, cpu: 0.2, memory: 128MiB, start: 60s, maxSurge: 1, in: [worker-16x64, {worker-25: 1,
          worker-26: 1}]}
      app478x: {count: 2, cpu: 0.01, memory: 256MiB, in: [worker-16x64, {worker-27: 1, worker-28: 1}]}
      app479x: {count: 2, cpu: 0.01, memory: 64MiB, in: [worker-16x64, {worker-29: 1, worker-30: 1}]}
      app480x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-1: 1, worker-2: 1}]}
      app481x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-3: 1, worker-4: 1}]}
      app482x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-5: 1, worker-6: 1}]}
      app483x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-7: 1, worker-8: 1}]}
      app484x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-10: 1, worker-9: 1}]}
      app485x: {count: 2, cpu: 0.105, memory: 128MiB, in: [worker-16x64, {worker-11: 1, worker-12: 1}]}
      app486x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-13: 1, worker-14: 1}]}
      app487x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-15: 1, worker-16: 1}]}
      app488x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-17: 1, worker-18: 1}]}
      app489x: {count: 2, cpu: 0.001, memory: 1MiB, priority: 2000000000, apart: host, tolerationSeconds: never,
          maxUnavailable: 100%, in: {worker-19: 1, worker-20: 1}}
      app490x: {count: 2, cpu: 0.001, memory: 1MiB, maxUnavailable: 1, in: [worker-16x64, {worker-21: 1, worker-22: 1}]}
      app491x: {count: 2, cpu: 0.001, memory: 1MiB, maxUnavailable: 1, in: [worker-16x64, {worker-23: 1, worker-24: 1}]}
      app492x: {count: 2, cpu: 0.1, memory: 64MiB, in: {worker-25: 1, worker-26: 1}}
      app493x: {count: 2, cpu: 0.1, memory: 200MiB, priority: 2000000000, in: [worker-16x64, {worker-27: 1,
          worker-28: 1}]}
      app494x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-29: 1, worker-30: 1}]}
      app495x: {count: 2, cpu: 0.2, memory: 128MiB, start: 60s, maxSurge: 1, in: [worker-16x64, {worker-1: 1,
          worker-2: 1}]}
      app496x: {count: 2, cpu: 0.01, memory: 256MiB, in: [worker-16x64, {worker-3: 1, worker-4: 1}]}
      app497x: {count: 2, cpu: 0.01, memory: 64MiB, in: [worker-16x64, {worker-5: 1, worker-6: 1}]}
      app498x: {count: 2, cpu: 0.001, memory: 1MiB, strategy: Recreate, in: [worker-16x64, {worker-7: 1, worker-8: 1}]}
      app499x: {count: 2, cpu: 0.001, memory: 1MiB, in: [worker-16x64, {worker-10: 1, worker-9: 1}]}
services:
  kubernetes-api: {quorum: {etcd: metal/control-plane-4x16}}
  kubernetes-workers: {needs: 80% of metal/worker-16x64}
  app0x: {needs: 1 of metal/app0x}
  app1x: {needs: 1 of metal/app1x}
  app2x: {needs: 1 of metal/app2x}
  app3x: {needs: 1 of metal/app3x}
  app4x: {needs: 1 of metal/app4x}
  app5x: {needs: 1 of metal/app5x}
  app6x: {needs: 1 of metal/app6x}
  app7x: {needs: 1 of metal/app7x}
  app8x: {needs: 1 of metal/app8x}
  app9x: {needs: 1 of metal/app9x}
  app10x: {needs: 1 of metal/app10x}
  app11x: {needs: 1 of metal/app11x}
  app12x: {needs: 1 of metal/app12x}
  app13x: {needs: 1 of metal/app13x}
  app14x: {needs: 1 of metal/app14x}
  app15x: {needs: 1 of metal/app15x}
  app16x: {needs: 1 of metal/app16x}
  app17x: {needs: 1 of metal/app17x}
  app18x: {needs: 1 of metal/app18x}
  app19x: {needs: 1 of metal/app19x}
  app20x: {needs: 1 of metal/app20x}
  app21x: {needs: 1 of metal/app21x}
  app22x: {needs: 1 of metal/app22x}
  app23x: {needs: 1 of metal/app23x}
  app24x: {needs: 1 of metal/app24x}
  app25x: {needs: 1 of metal/app25x}
  app26x: {needs: 1 of metal/app26x}
  app27x: {needs: 1 of metal/app27x}
  app28x: {needs: 1 of metal/app28x}
  app29x: {needs: 1 of metal/app29x}
  app30x: {needs: 1 of metal/app30x}
  app31x: {needs: 1 of metal/app31x}
  app32x: {needs: 1 of metal/app32x}
  app33x: {needs: 1 of metal/app33x}
  app34x: {needs: 1 of metal/app34x}
  app35x: {needs: 1 of metal/app35x}
  app36x: {needs: 1 of metal/app36x}
  app37x: {needs: 1 of metal/app37x}
  app38x: {needs: 1 of metal/app38x}
  app39x: {needs: 1 of metal/app39x}
  app40x: {needs: 1 of metal/app40x}
  app41x: {needs: 1 of metal/app41x}
  app42x: {needs: 1 of metal/app42x}
  app43x: {needs: 1 of metal/app43x}
  app44x: {needs: 1 of metal/app44x}
  app45x: {needs: 1 of metal/app45x}
  app46x: {needs: 1 of metal/app46x}
  app47x: {needs: 1 of metal/app47x}
  app48x: {needs: 1 of metal/app48x}
  app49x: {needs: 1 of metal/app49x}
  app50x: {needs: 1 of metal/app50x}
  app51x: {needs: 1 of metal/app51x}
  app52x: {needs: 1 of metal/app52x}
  app53x: {needs: 1 of metal/app53x}
  app54x: {needs: 1 of metal/app54x}
  app55x: {needs: 1 of metal/app55x}
  app56x: {needs: 1 of metal/app56x}
  app57x: {needs: 1 of metal/app57x}
  app58x: {needs: 1 of metal/app58x}
  app59x: {needs: 1 of metal/app59x}
  app60x: {needs: 1 of metal/app60x}
  app61x: {needs: 1 of metal/app61x}
  app62x: {needs: 1 of metal/app62x}
  app63x: {needs: 1 of metal/app63x}
  app64x: {needs: 1 of metal/app64x}
  app65x: {needs: 1 of metal/app65x}
  app66x: {needs: 1 of metal/app66x}
  app67x: {needs: 1 of metal/app67x}
  app68x: {needs: 1 of metal/app68x}
  app69x: {needs: 1 of metal/app69x}
  app70x: {needs: 1 of metal/app70x}
  app71x: {needs: 1 of metal/app71x}
  app72x: {needs: 1 of metal/app72x}
  app73x: {needs: 1 of metal/app73x}
  app74x: {needs: 1 of metal/app74x}
  app75x: {needs: 1 of metal/app75x}
  app76x: {needs: 1 of metal/app76x}
  app77x: {needs: 1 of metal/app77x}
  app78x: {needs: 1 of metal/app78x}
  app79x: {needs: 1 of metal/app79x}
  app80x: {needs: 1 of metal/app80x}
  app81x: {needs: 1 of metal/app81x}
  app82x: {needs: 1 of metal/app82x}
  app83x: {needs: 1 of metal/app83x}
  app84x: {needs: 1 of metal/app84x}
  app85x: {needs: 1 of metal/app85x}
  app86x: {needs: 1 of metal/app86x}
  app87x: {needs: 1 of metal/app87x}
  app88x: {needs: 1 of metal/app88x}
  app89x: {needs: 1 of metal/app89x}
  app90x: {needs: 1 of metal/app90x}
  app91x: {needs: 1 of metal/app91x}
  app92x: {needs: 1 of metal/app92x}
  app93x: {needs: 1 of metal/app93x}
  app94x: {needs: 1 of metal/app94x}
  app95x: {needs: 1 of metal/app95x}
  app96x: {needs: 1 of metal/app96x}
  app97x: {needs: 1 of metal/app97x}
  app98x: {needs: 1 of metal/app98x}
  app99x: {needs: 1 of metal/app99x}
  app100x: {needs: 1 of metal/app100x}
  app101x: {needs: 1 of metal/app101x}
  app102x: {needs: 1 of metal/app102x}
  app103x: {needs: 1 of metal/app103x}
  app104x: {needs: 1 of metal/app104x}
  app105x: {needs: 1 of metal/app105x}
  app106x: {needs: 1 of metal/app106x}
  app107x: {needs: 1 of metal/app107x}
  app108x: {needs: 1 of metal/app108x}
  app109x: {needs: 1 of metal/app109x}
  app110x: {needs: 1 of metal/app110x}
  app111x: {needs: 1 of metal/app111x}
  app112x: {needs: 1 of metal/app112x}
  app113x: {needs: 1 of metal/app113x}
  app114x: {needs: 1 of metal/app114x}
  app115x: {needs: 1 of metal/app115x}
  app116x: {needs: 1 of metal/app116x}
  app117x: {needs: 1 of metal/app117x}
  app118x: {needs: 1 of metal/app118x}
  app119x: {needs: 1 of metal/app119x}
  app120x: {needs: 1 of metal/app120x}
  app121x: {needs: 1 of metal/app121x}
  app122x: {needs: 1 of metal/app122x}
  app123x: {needs: 1 of metal/app123x}
  app124x: {needs: 1 of metal/app124x}
  app125x: {needs: 1 of metal/app125x}
  app126x: {needs: 1 of metal/app126x}
  app127x: {needs: 1 of metal/app127x}
  app128x: {needs: 1 of metal/app128x}
  app129x: {needs: 1 of metal/app129x}
  app130x: {needs: 1 of metal/app130x}
  app131x: {needs: 1 of metal/app131x}
  app132x: {needs: 1 of metal/app132x}
  app133x: {needs: 1 of metal/app133x}
  app134x: {needs: 1 of metal/app134x}
  app135x: {needs: 1 of metal/app135x}
  app136x: {needs: 1 of metal/app136x}
  app137x: {needs: 1 of metal/app137x}
  app138x: {needs: 1 of metal/app138x}
  app139x: {needs: 1 of metal/app139x}
  app140x: {needs: 1 of metal/app140x}
  app141x: {needs: 1 of metal/app141x}
  app142x: {needs: 1 of metal/app142x}
  app143x: {needs: 1 of metal/app143x}
  app144x: {needs: 1 of metal/app144x}
  app145x: {needs: 1 of metal/app145x}
  app146x: {needs: 1 of metal/app146x}
  app147x: {needs: 1 of metal/app147x}
  app148x: {needs: 1 of metal/app148x}
  app149x: {needs: 1 of metal/app149x}
  app150x: {needs: 1 of metal/app150x}
  app151x: {needs: 1 of metal/app151x}
  app152x: {needs: 1 of metal/app152x}
  app153x: {needs: 1 of metal/app153x}
  app154x: {needs: 1 of metal/app154x}
  app155x: {needs: 1 of metal/app155x}
  app156x: {needs: 1 of metal/app156x}
  app157x: {needs: 1 of metal/app157x}
  app158x: {needs: 1 of metal/app158x}
  app159x: {needs: 1 of metal/app159x}
  app160x: {needs: 1 of metal/app160x}
  app161x: {needs: 1 of metal/app161x}
  app162x: {needs: 1 of metal/app162x}
  app163x: {needs: 1 of metal/app163x}
  app164x: {needs: 1 of metal/app164x}
  app165x: {needs: 1 of metal/app165x}
  app166x: {needs: 1 of metal/app166x}
  app167x: {needs: 1 of metal/app167x}
  app168x: {needs: 1 of metal/app168x}
  app169x: {needs: 1 of metal/app169x}
  app170x: {needs: 1 of metal/app170x}
  app171x: {needs: 1 of metal/app171x}
  app172x: {needs: 1 of metal/app172x}
  app173x: {needs: 1 of metal/app173x}
  app174x: {needs: 1 of metal/app174x}
  app175x: {needs: 1 of metal/app175x}
  app176x: {needs: 1 of metal/app176x}
  app177x: {needs: 1 of metal/app177x}
  app178x: {needs: 1 of metal/app178x}
  app179x: {needs: 1 of metal/app179x}
  app180x: {needs: 1 of metal/app180x}
  app181x: {needs: 1 of metal/app181x}
  app182x: {needs: 1 of metal/app182x}
  app183x: {needs: 1 of metal/app183x}
  app184x: {needs: 1 of metal/app184x}
  app185x: {needs: 1 of metal/app185x}
  app186x: {needs: 1 of metal/app186x}
  app187x: {needs: 1 of metal/app187x}
  app188x: {needs: 1 of metal/app188x}
  app189x: {needs: 1 of metal/app189x}
  app190x: {needs: 1 of metal/app190x}
  app191x: {needs: 1 of metal/app191x}
  app192x: {needs: 1 of metal/app192x}
  app193x: {needs: 1 of metal/app193x}
  app194x: {needs: 1 of metal/app194x}
  app195x: {needs: 1 of metal/app195x}
  app196x: {needs: 1 of metal/app196x}
  app197x: {needs: 1 of metal/app197x}
  app198x: {needs: 1 of metal/app198x}
  app199x: {needs: 1 of metal/app199x}
  app200x: {needs: 1 of metal/app200x}
  app201x: {needs: 1 of metal/app201x}
  app202x: {needs: 1 of metal/app202x}
  app203x: {needs: 1 of metal/app203x}
  app204x: {needs: 1 of metal/app204x}
  app205x: {needs: 1 of metal/app205x}
  app206x: {needs: 1 of metal/app206x}
  app207x: {needs: 1 of metal/app207x}
  app208x: {needs: 1 of metal/app208x}
  app209x: {needs: 1 of metal/app209x}
  app210x: {needs: 1 of metal/app210x}
  app211x: {needs: 1 of metal/app211x}
  app212x: {needs: 1 of metal/app212x}
  app213x: {needs: 1 of metal/app213x}
  app214x: {needs: 1 of metal/app214x}
  app215x: {needs: 1 of metal/app215x}
  app216x: {needs: 1 of metal/app216x}
  app217x: {needs: 1 of metal/app217x}
  app218x: {needs: 1 of metal/app218x}
  app219x: {needs: 1 of metal/app219x}
  app220x: {needs: 1 of metal/app220x}
  app221x: {needs: 1 of metal/app221x}
  app222x: {needs: 1 of metal/app222x}
  app223x: {needs: 1 of metal/app223x}
  app224x: {needs: 1 of metal/app224x}
  app225x: {needs: 1 of metal/app225x}
  app226x: {needs: 1 of metal/app226x}
  app227x: {needs: 1 of metal/app227x}
  app228x: {needs: 1 of metal/app228x}
  app229x: {needs: 1 of metal/app229x}
  app230x: {needs: 1 of metal/app230x}
  app231x: {needs: 1 of metal/app231x}
  app232x: {needs: 1 of metal/app232x}
  app233x: {needs: 1 of metal/app233x}
  app234x: {needs: 1 of metal/app234x}
  app235x: {needs: 1 of metal/app235x}
  app236x: {needs: 1 of metal/app236x}
  app237x: {needs: 1 of metal/app237x}
  app238x: {needs: 1 of metal/app238x}
  app239x: {needs: 1 of metal/app239x}
  app240x: {needs: 1 of metal/app240x}
  app241x: {needs: 1 of metal/app241x}
  app242x: {needs: 1 of metal/app242x}
  app243x: {needs: 1 of metal/app243x}
  app244x: {needs: 1 of metal/app244x}
  app245x: {needs: 1 of metal/app245x}
  app246x: {needs: 1 of metal/app246x}
  app247x: {needs: 1 of metal/app247x}
  app248x: {needs: 1 of metal/app248x}
  app249x: {needs: 1 of metal/app249x}
  app250x: {needs: 1 of metal/app250x}
  app251x: {needs: 1 of metal/app251x}
  app252x: {needs: 1 of metal/app252x}
  app253x: {needs: 1 of metal/app253x}
  app254x: {needs: 1 of metal/app254x}
  app255x: {needs: 1 of metal/app255x}
  app256x: {needs: 1 of metal/app256x}
  app257x: {needs: 1 of metal/app257x}
  app258x: {needs: 1 of metal/app258x}
  app259x: {needs: 1 of metal/app259x}
  app260x: {needs: 1 of metal/app260x}
  app261x: {needs: 1 of metal/app261x}
  app262x: {needs: 1 of metal/app262x}
  app263x: {needs: 1 of metal/app263x}
  app264x: {needs: 1 of metal/app264x}
  app265x: {needs: 1 of metal/app265x}
  app266x: {needs: 1 of metal/app266x}
  app267x: {needs: 1 of metal/app267x}
  app268x: {needs: 1 of metal/app268x}
  app269x: {needs: 1 of metal/app269x}
  app270x: {needs: 1 of metal/app270x}
  app271x: {needs: 1 of metal/app271x}
  app272x: {needs: 1 of metal/app272x}
  app273x: {needs: 1 of metal/app273x}
  app274x: {needs: 1 of metal/app274x}
  app275x: {needs: 1 of metal/app275x}
  app276x: {needs: 1 of metal/app276x}
  app277x: {needs: 1 of metal/app277x}
  app278x: {needs: 1 of metal/app278x}
  app279x: {needs: 1 of metal/app279x}
  app280x: {needs: 1 of metal/app280x}
  app281x: {needs: 1 of metal/app281x}
  app282x: {needs: 1 of metal/app282x}
  app283x: {needs: 1 of metal/app283x}
  app284x: {needs: 1 of metal/app284x}
  app285x: {needs: 1 of metal/app285x}
  app286x: {needs: 1 of metal/app286x}
  app287x: {needs: 1 of metal/app287x}
  app288x: {needs: 1 of metal/app288x}
  app289x: {needs: 1 of metal/app289x}
  app290x: {needs: 1 of metal/app290x}
  app291x: {needs: 1 of metal/app291x}
  app292x: {needs: 1 of metal/app292x}
  app293x: {needs: 1 of metal/app293x}
  app294x: {needs: 1 of metal/app294x}
  app295x: {needs: 1 of metal/app295x}
  app296x: {needs: 1 of metal/app296x}
  app297x: {needs: 1 of metal/app297x}
  app298x: {needs: 1 of metal/app298x}
  app299x: {needs: 1 of metal/app299x}
  app300x: {needs: 1 of metal/app300x}
  app301x: {needs: 1 of metal/app301x}
  app302x: {needs: 1 of metal/app302x}
  app303x: {needs: 1 of metal/app303x}
  app304x: {needs: 1 of metal/app304x}
  app305x: {needs: 1 of metal/app305x}
  app306x: {needs: 1 of metal/app306x}
  app307x: {needs: 1 of metal/app307x}
  app308x: {needs: 1 of metal/app308x}
  app309x: {needs: 1 of metal/app309x}
  app310x: {needs: 1 of metal/app310x}
  app311x: {needs: 1 of metal/app311x}
  app312x: {needs: 1 of metal/app312x}
  app313x: {needs: 1 of metal/app313x}
  app314x: {needs: 1 of metal/app314x}
  app315x: {needs: 1 of metal/app315x}
  app316x: {needs: 1 of metal/app316x}
  app317x: {needs: 1 of metal/app317x}
  app318x: {needs: 1 of metal/app318x}
  app319x: {needs: 1 of metal/app319x}
  app320x: {needs: 1 of metal/app320x}
  app321x: {needs: 1 of metal/app321x}
  app322x: {needs: 1 of metal/app322x}
  app323x: {needs: 1 of metal/app323x}
  app324x: {needs: 1 of metal/app324x}
  app325x: {needs: 1 of metal/app325x}
  app326x: {needs: 1 of metal/app326x}
  app327x: {needs: 1 of metal/app327x}
  app328x: {needs: 1 of metal/app328x}
  app329x: {needs: 1 of metal/app329x}
  app330x: {needs: 1 of metal/app330x}
  app331x: {needs: 1 of metal/app331x}
  app332x: {needs: 1 of metal/app332x}
  app333x: {needs: 1 of metal/app333x}
  app334x: {needs: 1 of metal/app334x}
  app335x: {needs: 1 of metal/app335x}
  app336x: {needs: 1 of metal/app336x}
  app337x: {needs: 1 of metal/app337x}
  app338x: {needs: 1 of metal/app338x}
  app339x: {needs: 1 of metal/app339x}
  app340x: {needs: 1 of metal/app340x}
  app341x: {needs: 1 of metal/app341x}
  app342x: {needs: 1 of metal/app342x}
  app343x: {needs: 1 of metal/app343x}
  app344x: {needs: 1 of metal/app344x}
  app345x: {needs: 1 of metal/app345x}
  app346x: {needs: 1 of metal/app346x}
  app347x: {needs: 1 of metal/app347x}
  app348x: {needs: 1 of metal/app348x}
  app349x: {needs: 1 of metal/app349x}
  app350x: {needs: 1 of metal/app350x}
  app351x: {needs: 1 of metal/app351x}
  app352x: {needs: 1 of metal/app352x}
  app353x: {needs: 1 of metal/app353x}
  app354x: {needs: 1 of metal/app354x}
  app355x: {needs: 1 of metal/app355x}
  app356x: {needs: 1 of metal/app356x}
  app357x: {needs: 1 of metal/app357x}
  app358x: {needs: 1 of metal/app358x}
  app359x: {needs: 1 of metal/app359x}
  app360x: {needs: 1 of metal/app360x}
  app361x: {needs: 1 of metal/app361x}
  app362x: {needs: 1 of metal/app362x}
  app363x: {needs: 1 of metal/app363x}
  app364x: {needs: 1 of metal/app364x}
  app365x: {needs: 1 of metal/app365x}
  app366x: {needs: 1 of metal/app366x}
  app367x: {needs: 1 of metal/app367x}
  app368x: {needs: 1 of metal/app368x}
  app369x: {needs: 1 of metal/app369x}
  app370x: {needs: 1 of metal/app370x}
  app371x: {needs: 1 of metal/app371x}
  app372x: {needs: 1 of metal/app372x}
  app373x: {needs: 1 of metal/app373x}
  app374x: {needs: 1 of metal/app374x}
  app375x: {needs: 1 of metal/app375x}
  app376x: {needs: 1 of metal/app376x}
  app377x: {needs: 1 of metal/app377x}
  app378x: {needs: 1 of metal/app378x}
  app379x: {needs: 1 of metal/app379x}
  app380x: {needs: 1 of metal/app380x}
  app381x: {needs: 1 of metal/app381x}
  app382x: {needs: 1 of metal/app382x}
  app383x: {needs: 1 of metal/app383x}
  app384x: {needs: 1 of metal/app384x}
  app385x: {needs: 1 of metal/app385x}
  app386x: {needs: 1 of metal/app386x}
  app387x: {needs: 1 of metal/app387x}
  app388x: {needs: 1 of metal/app388x}
  app389x: {needs: 1 of metal/app389x}
  app390x: {needs: 1 of metal/app390x}
  app391x: {needs: 1 of metal/app391x}
  app392x: {needs: 1 of metal/app392x}
  app393x: {needs: 1 of metal/app393x}
  app394x: {needs: 1 of metal/app394x}
  app395x: {needs: 1 of metal/app395x}
  app396x: {needs: 1 of metal/app396x}
  app397x: {needs: 1 of metal/app397x}
  app398x: {needs: 1 of metal/app398x}
  app399x: {needs: 1 of metal/app399x}
  app400x: {needs: 1 of metal/app400x}
  app401x: {needs: 1 of metal/app401x}
  app402x: {needs: 1 of metal/app402x}
  app403x: {needs: 1 of metal/app403x}
  app404x: {needs: 1 of metal/app404x}
  app405x: {needs: 1 of metal/app405x}
  app406x: {needs: 1 of metal/app406x}
  app407x: {needs: 1 of metal/app407x}
  app408x: {needs: 1 of metal/app408x}
  app409x: {needs: 1 of metal/app409x}
  app410x: {needs: 1 of metal/app410x}
  app411x: {needs: 1 of metal/app411x}
  app412x: {needs: 1 of metal/app412x}
  app413x: {needs: 1 of metal/app413x}
  app414x: {needs: 1 of metal/app414x}
  app415x: {needs: 1 of metal/app415x}
  app416x: {needs: 1 of metal/app416x}
  app417x: {needs: 1 of metal/app417x}
  app418x: {needs: 1 of metal/app418x}
  app419x: {needs: 1 of metal/app419x}
  app420x: {needs: 1 of metal/app420x}
  app421x: {needs: 1 of metal/app421x}
  app422x: {needs: 1 of metal/app422x}
  app423x: {needs: 1 of metal/app423x}
  app424x: {needs: 1 of metal/app424x}
  app425x: {needs: 1 of metal/app425x}
  app426x: {needs: 1 of metal/app426x}
  app427x: {needs: 1 of metal/app427x}
  app428x: {needs: 1 of metal/app428x}
  app429x: {needs: 1 of metal/app429x}
  app430x: {needs: 1 of metal/app430x}
  app431x: {needs: 1 of metal/app431x}
  app432x: {needs: 1 of metal/app432x}
  app433x: {needs: 1 of metal/app433x}
  app434x: {needs: 1 of metal/app434x}
  app435x: {needs: 1 of metal/app435x}
  app436x: {needs: 1 of metal/app436x}
  app437x: {needs: 1 of metal/app437x}
  app438x: {needs: 1 of metal/app438x}
  app439x: {needs: 1 of metal/app439x}
  app440x: {needs: 1 of metal/app440x}
  app441x: {needs: 1 of metal/app441x}
  app442x: {needs: 1 of metal/app442x}
  app443x: {needs: 1 of metal/app443x}
  app444x: {needs: 1 of metal/app444x}
  app445x: {needs: 1 of metal/app445x}
  app446x: {needs: 1 of metal/app446x}
  app447x: {needs: 1 of metal/app447x}
  app448x: {needs: 1 of metal/app448x}
  app449x: {needs: 1 of metal/app449x}
  app450x: {needs: 1 of metal/app450x}
  app451x: {needs: 1 of metal/app451x}
  app452x: {needs: 1 of metal/app452x}
  app453x: {needs: 1 of metal/app453x}
  app454x: {needs: 1 of metal/app454x}
  app455x: {needs: 1 of metal/app455x}
  app456x: {needs: 1 of metal/app456x}
  app457x: {needs: 1 of metal/app457x}
  app458x: {needs: 1 of metal/app458x}
  app459x: {needs: 1 of metal/app459x}
  app460x: {needs: 1 of metal/app460x}
  app461x: {needs: 1 of metal/app461x}
  app462x: {needs: 1 of metal/app462x}
  app463x: {needs: 1 of metal/app463x}
  app464x: {needs: 1 of metal/app464x}
  app465x: {needs: 1 of metal/app465x}
  app466x: {needs: 1 of metal/app466x}
  app467x: {needs: 1 of metal/app467x}
  app468x: {needs: 1 of metal/app468x}
  app469x: {needs: 1 of metal/app469x}
  app470x: {needs: 1 of metal/app470x}
  app471x: {needs: 1 of metal/app471x}
  app472x: {needs: 1 of metal/app472x}
  app473x: {needs: 1 of metal/app473x}
  app474x: {needs: 1 of metal/app474x}
  app475x: {needs: 1 of metal/app475x}
  app476x: {needs: 1 of metal/app476x}
  app477x: {needs: 1 of metal/app477x}
  app478x: {needs: 1 of metal/app478x}
  app479x: {needs: 1 of metal/app479x}
  app480x: {needs: 1 of metal/app480x}
  app481x: {needs: 1 of metal/app481x}
  app482x: {needs: 1 of metal/app482x}
  app483x: {needs: 1 of metal/app483x}
  app484x: {needs: 1 of metal/app484x}
  app485x: {needs: 1 of metal/app485x}
  app486x: {needs: 1 of metal/app486x}
  app487x: {needs: 1 of metal/app487x}
  app488x: {needs: 1 of metal/app488x}
  app489x: {needs: 1 of metal/app489x}
  app490x: {needs: 1 of metal/app490x}
  app491x: {needs: 1 of metal/app491x}
  app492x: {needs: 1 of metal/app492x}
  app493x: {needs: 1 of metal/app493x}
  app494x: {needs: 1 of metal/app494x}
  app495x: {needs: 1 of metal/app495x}
  app496x: {needs: 1 of metal/app496x}
  app497x: {needs: 1 of metal/app497x}
  app498x: {needs: 1 of metal/app498x}
  app499x: {needs: 1 of metal/app499x}
