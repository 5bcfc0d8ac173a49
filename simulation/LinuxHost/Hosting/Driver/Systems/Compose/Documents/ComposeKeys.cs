using SimGraph.Hosting.Driver.Systems.Compose.Syntax;
using SimGraph.Hosting.Model.Syntax;

namespace SimGraph.Hosting.Driver.Systems.Compose.Documents;

/// <summary>The keys of the Compose specification and of <c>x-simgraph</c>.</summary>
internal static class ComposeKeys
{
    public const string Extension = "x-simgraph";

    private const string Step = "wait after fault on others for amount heal upgrade start run stop promote program exit-code repeat";

    /// <summary>
    /// The keys of the mappings at each path. A star stands for any name, and a list has the path of its items. The content of a path that
    /// is not listed is not checked.
    /// </summary>
    public static IReadOnlyDictionary<string, string> ByPath { get; } = new Dictionary<string, string>(StringComparer.Ordinal)
    {
        [""] = $"version name include services models networks volumes secrets configs {Extension}",
        ["/include"] = "path env_file project_directory",
        ["/services"] = "*",
        ["/services/*"] = "annotations attach blkio_config build cap_add cap_drop cgroup cgroup_parent command configs container_name "
            + "cpu_count cpu_percent cpu_period cpu_quota cpu_rt_period cpu_rt_runtime cpu_shares cpus cpuset credential_spec depends_on "
            + "deploy develop device_cgroup_rules devices dns dns_opt dns_search domainname entrypoint env_file environment expose extends "
            + "external_links extra_hosts gpus group_add healthcheck hostname image init ipc isolation label_file labels links logging "
            + "mac_address mem_limit mem_reservation mem_swappiness memswap_limit models network_mode networks oom_kill_disable "
            + "oom_score_adj pid pids_limit platform ports post_start pre_start pre_stop privileged profiles provider pull_policy "
            + "pull_refresh_after read_only restart runtime scale secrets security_opt shm_size stdin_open stop_grace_period stop_signal "
            + $"storage_opt sysctls tmpfs tty ulimits use_api_socket user userns_mode uts volumes volumes_from working_dir {Extension}",
        ["/services/*/build"] = "additional_contexts args cache_from cache_to context dockerfile dockerfile_inline entitlements "
            + "extra_hosts isolation labels network no_cache no_cache_filter platforms privileged provenance pull sbom secrets shm_size "
            + "ssh tags target ulimits",
        ["/services/*/configs"] = "source target uid gid mode",
        ["/services/*/depends_on"] = "*",
        ["/services/*/depends_on/*"] = "condition required restart",
        ["/services/*/deploy"] = "endpoint_mode labels mode placement replicas resources restart_policy rollback_config update_config",
        ["/services/*/deploy/resources"] = "limits reservations",
        ["/services/*/deploy/restart_policy"] = "condition delay max_attempts window",
        ["/services/*/env_file"] = "path format required",
        ["/services/*/extends"] = "service file",
        ["/services/*/healthcheck"] = "disable interval retries start_interval start_period test timeout",
        ["/services/*/logging"] = "driver options",
        ["/services/*/networks"] = "*",
        ["/services/*/networks/*"] =
            "aliases driver_opts gw_priority interface_name ipv4_address ipv6_address link_local_ips mac_address priority",
        ["/services/*/ports"] = "app_protocol host_ip mode name protocol published target",
        ["/services/*/secrets"] = "source target uid gid mode",
        ["/services/*/volumes"] = "bind consistency image read_only source target tmpfs type volume",
        ["/services/*/volumes/bind"] = "create_host_path propagation recursive selinux",
        ["/services/*/volumes/volume"] = "labels nocopy subpath",
        ["/networks"] = "*",
        ["/networks/*"] = "attachable driver driver_opts enable_ipv4 enable_ipv6 external internal ipam labels name",
        ["/volumes"] = "*",
        ["/volumes/*"] = "driver driver_opts external labels name",
        ["/secrets"] = "*",
        ["/secrets/*"] = "driver driver_opts environment external file labels name template_driver",
        ["/configs"] = "*",
        ["/configs/*"] = "content environment external file labels name template_driver",

        ["/services/*/x-simgraph"] = "archive may-leak native on-demand standby-of tolerated-exit-codes",
        ["/x-simgraph"] = "workload check check-timeout unreliable upgrade faults outage-max fault-time script history forbidden-output "
            + "environment start duration time-zone culture races ignore allow-leak allow replace omit keep",
        ["/x-simgraph/replace"] = "*",
        ["/x-simgraph/replace/*"] = "build image command entrypoint environment",
        ["/x-simgraph/upgrade"] = "*",
        ["/x-simgraph/script"] = $"phase steps {Step}",
        ["/x-simgraph/script/after"] = "request answer message from to containing event on number",
        ["/x-simgraph/script/steps"] = Step,
    };

    public static void Check(ComposeNode node, string path = "")
    {
        path = path switch
        {
            "/x-simgraph/upgrade/*" or "/x-simgraph/script/program" or "/x-simgraph/script/steps/program" => "/x-simgraph/replace/*",
            "/x-simgraph/replace/*/build" => "/services/*/build",
            "/x-simgraph/script/steps/after" => "/x-simgraph/script/after",
            _ => path,
        };
        if (node.Text is not null || !ByPath.TryGetValue(path, out string? keys))
        {
            return;
        }

        foreach (ComposeNode item in node.Items ?? [])
        {
            Check(item, path);
        }

        string[] known = keys.Split(' ');
        foreach (ComposeNode entry in node.Entries ?? [])
        {
            if (known.Contains(entry.Key) || (keys == "*" && entry.Key != Extension))
            {
                Check(entry, $"{path}/{(keys == "*" ? keys : entry.Key)}");
            }
            else if (entry.Key == Extension)
            {
                throw entry.Error($"'{Extension}' belongs at the top level or in a service; check its indentation");
            }
            else if (!entry.Key.StartsWith("x-", StringComparison.Ordinal) || IsMisspelledExtension(entry.Key))
            {
                string place = path.Length == 0 ? "at the top level" : $"in '{node.Key}'";
                throw entry.Error($"unknown key {Spelling.Quote(entry.Key)} {place}{Hint(entry.Key, path, known)}");
            }
        }
    }

    private static bool IsMisspelledExtension(string key) => Spelling.Nearest(key[2..], [Extension[2..]]) is not null;

    private static string Hint(string key, string path, string[] known)
    {
        bool IsAt(string other) => path != other && ByPath[other].Split(' ').Contains(key);
        return IsAt("/x-simgraph") && Spelling.Nearest(key, known) is null && !IsAt("/services/*")
            ? $"; it belongs in the top-level '{Extension}'"
            : IsAt("/services/*/x-simgraph") ? $"; it belongs in the '{Extension}' of a service"
            : Spelling.Suggest(key, known);
    }
}
