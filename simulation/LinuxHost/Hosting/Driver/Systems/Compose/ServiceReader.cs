using SimGraph.Hosting.Driver.Systems.Compose.Documents;
using SimGraph.Hosting.Driver.Systems.Compose.Images;
using SimGraph.Hosting.Driver.Systems.Compose.Syntax;
using SimGraph.Hosting.Model.Servers;
using SimGraph.Hosting.Model.Syntax;

namespace SimGraph.Hosting.Driver.Systems.Compose;

/// <summary>Reads the keys of a service that do not concern its program.</summary>
/// <param name="input">Receives notes.</param>
/// <param name="project">The merged files.</param>
/// <param name="selection">The services of the system.</param>
internal sealed class ServiceReader(ComposeInput input, ComposeNode project, ServiceSelection selection)
{
    /// <summary>Keys that change what a program sees, unlike the many that only concern a container engine.</summary>
    private static readonly string[] NotSimulated =
    [
        "cap_drop", "cpu_count", "cpu_quota", "cpus", "cpuset", "devices", "dns", "dns_opt", "dns_search", "domainname", "external_links",
        "extra_hosts", "gpus", "group_add", "ipc", "mac_address", "mem_limit", "network_mode", "pid", "pids_limit", "post_start",
        "pre_start", "pre_stop", "read_only", "shm_size", "stdin_open", "sysctls", "tty", "ulimits", "user", "uts", "volumes_from",
    ];

    private readonly VolumeReader _volumes = new(input, project);

    public HostedService Read(ComposeNode service, ServiceProgram image)
    {
        NoteIgnoredKeys(service, image.Settings is null ? NotSimulated : NotSimulated.Except(["user"]));
        ComposeNode? own = service[ComposeKeys.Extension];
        ComposeNode? health = service["healthcheck"] is { } check
            ? image.Health?.MergedWith(check with { Overrides = false }) ?? check : image.Health;
        var defaults = new HostedService(service.Key, image.Program!)
        {
            Image = image.Image,
            WorkingFolder = image.WorkingFolder,
            Volumes = _volumes.Read(service, image.Volumes),
        };
        Preset? server = Preset.OfServer(defaults);
        var variables = new Interpolation(input, defaults.Program.Environment.GetValueOrDefault, isShell: true);
        return defaults with
        {
            Replicas = ServiceSelection.ReplicasOf(service),
            Aliases = AliasesOf(service),
            DependsOn = selection.DependenciesOf(service),
            Restart = RestartOf(service),
            Health = image.Settings is { } settings ? HealthCommand.ReadInImage(health, settings.Health)
                : (health is null ? null : HealthCommand.Read(health, variables, input, server)) ?? server?.Health,
            ImageFolder = image.ImageFolder,
            StopTimeout = service["stop_grace_period"]?.AsDuration() is { Ticks: > 0 } timeout ? timeout : defaults.StopTimeout,
            StopSignal = service["stop_signal"] is not { } signal
                ? image.Settings?.StopSignal ?? server?.StopSignal ?? defaults.StopSignal
                : SignalNames.NumberOf(signal.AsText()) ?? throw signal.Expected("a signal, such as SIGINT"),
            StandbyOf = own?["standby-of"] is { } primary ? selection.Find(primary.AsText(), primary).Key : null,
            StartsOnDemand = own?["on-demand"]?.AsBoolean() ?? false,
            ToleratedExitCodes = [.. own?["tolerated-exit-codes"]?.AsList().Select(static code => code.AsNumber(1, 255)) ?? []],
            IsNative = own?["native"]?.AsBoolean() ?? false,
            MayLeak = own?["may-leak"]?.AsBoolean() ?? false,
        };
    }

    private void NoteIgnoredKeys(ComposeNode service, IEnumerable<string> notSimulated)
    {
        ComposeNode?[] keys =
        [
            .. service.AsMapping().Where(key => notSimulated.Contains(key.Key) && key is { IsNull: false, Text: not "false" }),
            service["deploy"]?["resources"]?["limits"],
            .. (service["networks"]?.AsMapping() ?? []).Select(static network => network["ipv4_address"] ?? network["ipv6_address"]),
        ];
        if (keys.OfType<ComposeNode>().DistinctBy(static key => key.Key).ToArray() is [var first, ..] ignored)
        {
            string names = string.Join(", ", ignored.Select(static key => $"'{key.Key}'"));
            input.Note(first.Line, $"{names} of '{service.Key}' {(ignored.Length == 1 ? "has" : "have")} no effect in the simulator");
        }
    }

    private static RestartPolicy RestartOf(ComposeNode service)
    {
        ComposeNode? restart = service["restart"];
        string? policy = service["deploy"]?["restart_policy"] is { } deployed
            ? deployed["condition"]?.AsOneOf(["none", "on-failure", "any"]) ?? "any"
            : restart?.AsText().Split(':')[0] is null or "" or "false" or "none" or "never" ? null
            : (restart! with { Text = restart.Text!.Split(':')[0] }).AsOneOf(["no", "always", "on-failure", "unless-stopped"]);
        return policy switch
        {
            null or "no" or "none" => RestartPolicy.Never,
            "on-failure" => RestartPolicy.OnFailure,
            _ => RestartPolicy.Always,
        };
    }

    private string[] AliasesOf(ComposeNode service)
    {
        IEnumerable<string?> names =
        [
            service["hostname"]?.AsText(),
            service["container_name"]?.AsText(),
            .. (service["networks"]?.AsMapping() ?? []).SelectMany(static network => network["aliases"]?.AsTexts() ?? []),
            .. selection.Enabled.SelectMany(static other => other["links"]?.AsTexts() ?? [])
                .Select(link => link.Split(':') is [var target, var alias] && target == service.Key ? alias : null),
        ];
        return [.. names.OfType<string>().Except([service.Key, string.Empty], StringComparer.OrdinalIgnoreCase)];
    }
}
