# The spec of each pod that runs a program of the surroundings. It mounts the Secret with its files.
nodeSelector: {kubernetes.io/hostname: @machine@}
restartPolicy: @restart@
terminationGracePeriodSeconds: 0
enableServiceLinks: false
securityContext: {runAsNonRoot: true, fsGroup: 10001, seccompProfile: {type: RuntimeDefault}}
containers:
  - name: main
    image: @image@
    command: [bash, -ec, @script@]
    securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
    # Without a request, a service that starts on the same machine would take nearly all processor time.
    resources: {requests: {cpu: 200m}}
    volumeMounts:
      - {name: files, mountPath: /files}
      - {name: data, mountPath: /data}
volumes:
  - {name: files, secret: {secretName: @secret@, defaultMode: 288}}
  - {name: data, @data@}
