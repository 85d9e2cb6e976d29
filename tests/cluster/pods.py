"""Runs the containers of tools/package/kubernetes in network namespaces, with their own commands and environments.

A volume is a folder, whose path replaces the mount path. A hosts file stands in for DNS, and nftables for kube-proxy.
"""

import json
import pathlib
import shutil
import subprocess
from typing import Any

from harness import ROOT
from machines import CLIENT, SUBNET, Machines, ip
from patient_cluster import COMMAND_LIMIT, PATIENCE
from processes import Process, run_program, wait_until

MANIFESTS = ROOT / "tools/package/kubernetes"
CLUSTER_IP = f"{SUBNET}.250"
IPV6_PREFIX = "fd78::"
IMAGE_FILES = {"/usr/libexec/gavel/gavel-backup": ROOT / "tools/package/gavel-backup"}
YAML_TO_JSON = "import json, sys, yaml; json.dump(list(yaml.safe_load_all(sys.stdin)), sys.stdout)"

Manifest = dict[str, Any]


def read_yaml(path: pathlib.Path) -> list[Manifest]:
    # Only Debian's interpreter is sure to have python3-yaml.
    return json.loads(subprocess.check_output(["/usr/bin/python3", "-c", YAML_TO_JSON], input=path.read_bytes()))


def merged(original: Any, patch: Any) -> Any:
    """A strategic merge, for lists whose items have names."""
    if isinstance(original, dict):
        return original | {key: merged(original.get(key), value) for key, value in patch.items()}
    if isinstance(original, list):
        return list(merged({item["name"]: item for item in original}, {item["name"]: item for item in patch}).values())
    return patch


def kustomize(folder: pathlib.Path) -> dict[str, Manifest]:
    """Returns the folder's objects by KIND/NAME."""
    def read_objects(name: str) -> dict[str, Manifest]:
        return {f"{one['kind']}/{one['metadata']['name']}": one for one in read_yaml(folder / name)}

    kustomization, = read_yaml(folder / "kustomization.yaml")
    objects: dict[str, Manifest] = {}
    for name in kustomization["resources"]:
        objects |= kustomize(folder / name) if (folder / name).is_dir() else read_objects(name)
    for patch in kustomization.get("patches", []):
        objects = merged(objects, read_objects(patch["path"]))
    return objects


def with_component(objects: dict[str, Manifest], name: str) -> dict[str, Manifest]:
    component, = read_yaml(MANIFESTS / name / "kustomization.yaml")
    for patch in component["patches"]:
        for one in read_yaml(MANIFESTS / name / patch["path"]):
            objects = merged(objects, {f"{one['kind']}/{one['metadata']['name']}": one})
    return objects


def pod_spec(workload: Manifest) -> Manifest:
    return workload["spec"].get("jobTemplate", workload)["spec"]["template"]["spec"]


class Pods:
    """Each node has its own namespace, and gets a new address at each start. All other pods share one namespace."""

    def __init__(self, directory: pathlib.Path) -> None:
        self.directory = directory
        self.house = with_component(kustomize(MANIFESTS / "house"), "file-volume")
        self.machines = Machines(directory, 3)
        self.has_services = False
        self.addresses: dict[int, str] = {}
        self.prefix = f"{SUBNET}."
        self.unused_addresses = (f"{self.prefix}{number}" for number in range(10, CLIENT))

    def volume(self, name: str) -> pathlib.Path:
        """The folder of a claim or a secret."""
        (self.directory / name).mkdir(exist_ok=True)
        return self.directory / name

    def address_of(self, machine: int) -> str:
        return self.addresses.get(machine - 1, f"{self.prefix}{machine}")

    def use_only_ipv6(self) -> None:
        self.prefix = IPV6_PREFIX
        self.renew_address(CLIENT, self.address_of(CLIENT))

    def renew_address(self, machine: int, address: str) -> None:
        self.machines.take_address(machine)
        if ":" in address:
            ip("-n", self.machines.namespace(machine), "addr", "add", f"{address}/64", "dev", "eth0", "nodad")
        else:
            self.machines.give_address(machine, address)

    def command(self, spec: Manifest, container: Manifest, machine: int, name: str, args: list[str]) -> list[str]:
        sources = {"data": f"data-{name}"}
        for volume in spec["volumes"]:
            sources[volume["name"]] = (volume.get("secret", {}).get("secretName")
                                       or volume.get("persistentVolumeClaim", {}).get("claimName") or "")
        paths = IMAGE_FILES | {mount["mountPath"]: self.volume(sources[mount["name"]])
                               for mount in container["volumeMounts"] if sources[mount["name"]]}
        # Other pods only name paths in the nodes' volumes.
        paths.setdefault("/var/lib/gavel-house", self.directory / "data-gavel-")
        fields = {"metadata.name": name, "status.podIP": self.address_of(machine)}
        words = [f"{one['name']}={one['value'] if 'value' in one else fields[one['valueFrom']['fieldRef']['fieldPath']]}"
                 for one in container.get("env", [])]
        has_tmp = any(mount["mountPath"] == "/tmp" for mount in container["volumeMounts"])
        if container["securityContext"]["readOnlyRootFilesystem"] and not has_tmp:
            words.append("TMPDIR=/proc")  # Not even root can create a file there.
        if self.has_services and spec["enableServiceLinks"]:
            words.append(f"GAVEL_SERVICE_HOST={CLUSTER_IP}")
        words += args or container["args"]
        for inside, outside in paths.items():
            words = [word.replace(inside, str(outside)) for word in words]
        return ["ip", "netns", "exec", self.machines.namespace(machine), "env", "-i", f"HOME={self.volume('home')}",
                f"PATH={self.machines.programs}:/usr/bin:/bin", *words]

    def run(self, workload: Manifest, *args: str, part: str = "containers", typed: str = "") -> subprocess.CompletedProcess[str]:
        """Runs a container until it exits. With `args`, it runs that command instead, as `kubectl exec` does."""
        spec = pod_spec(workload)
        self.name_hosts()
        return run_program(self.command(spec, spec[part][0], CLIENT, "", list(args)), COMMAND_LIMIT, typed)

    def start(self, workload: Manifest, machine: int, name: str) -> None:
        spec = pod_spec(workload)
        self.machines.nodes[machine] = Process.start(self.command(spec, spec["containers"][0], machine, name, []),
                                                     self.directory / f"{name}.log", tied=True)

    def start_nodes(self, *ordinals: int) -> None:
        for ordinal in ordinals:
            self.addresses[ordinal] = next(self.unused_addresses)
            self.renew_address(ordinal + 1, self.addresses[ordinal])
        self.has_services = True
        self.name_hosts()
        for ordinal in ordinals:
            self.start(self.house["StatefulSet/gavel"], ordinal + 1, f"gavel-{ordinal}")
        for ordinal in ordinals:
            self.wait_until_ready(ordinal)
        self.route_service()

    def delete_nodes(self, *ordinals: int) -> None:
        for ordinal in ordinals:
            self.machines.nodes[ordinal + 1].end(PATIENCE)
            del self.addresses[ordinal]
        self.route_service()

    def delete_volume(self, ordinal: int) -> None:
        shutil.rmtree(self.volume(f"data-gavel-{ordinal}"))

    def name_hosts(self) -> None:
        peers = self.house["StatefulSet/gavel"]["spec"]["serviceName"]
        lines = [f"{address} gavel-{ordinal}.{peers} {peers}\n" for ordinal, address in self.addresses.items()]
        # With IPv6, nothing stands in for kube-proxy, so the Service's name leads to the first pod.
        service = self.address_of(1) if self.prefix == IPV6_PREFIX else CLUSTER_IP
        for machine in (1, 2, 3, CLIENT):
            self.machines.write_hosts(machine, f"{service} gavel\n" + "".join(lines))

    def route_service(self) -> None:
        """Sends new connections to the Service's ports to the newest node."""
        if self.prefix == IPV6_PREFIX:
            return
        ports = [port["port"] for port in self.house["Service/gavel"]["spec"]["ports"]]
        self.machines.set_rules(CLIENT, "add table ip nat", "add chain ip nat out { type nat hook output priority -100; }",
                                *(f"add rule ip nat out ip daddr {CLUSTER_IP} tcp dport {port} dnat to {address}"
                                  for address in reversed(self.addresses.values()) for port in ports))

    def responds(self, address: str, container: Manifest, port_name: str, path: str) -> bool:
        port = next(port["containerPort"] for port in container["ports"] if port["name"] == port_name)
        host = f"[{address}]" if ":" in address else address
        curl = ["curl", "--silent", "--fail", "--globoff", "--noproxy", "*", "--max-time", "10", f"http://{host}:{port}{path}"]
        return subprocess.run(["ip", "netns", "exec", self.machines.namespace(CLIENT), *curl],
                              capture_output=True, check=False).returncode == 0

    def wait_until_ready(self, ordinal: int) -> None:
        container = pod_spec(self.house["StatefulSet/gavel"])["containers"][0]
        probes = [container[kind]["httpGet"] for kind in ("startupProbe", "livenessProbe", "readinessProbe")]
        wait_until(f"gavel-{ordinal} passes its probes",
                   lambda: all(self.responds(self.addresses[ordinal], container, one["port"], one["path"]) for one in probes),
                   PATIENCE, interval=0.2)
