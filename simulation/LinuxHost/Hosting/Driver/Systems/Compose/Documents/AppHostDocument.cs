using System.Text.RegularExpressions;
using SimGraph.Hosting.Driver.Systems.Aspire;
using SimGraph.Hosting.Driver.Systems.Compose.Syntax;
using SimGraph.Hosting.Model.Servers;
using SimGraph.Hosting.Model.Syntax;

namespace SimGraph.Hosting.Driver.Systems.Compose.Documents;

/// <summary>Translates the resources of an Aspire AppHost to a Compose document.</summary>
/// <param name="resources">The application model.</param>
/// <param name="line">The AppHost, which is the place of every value.</param>
/// <param name="input">Receives notes.</param>
internal sealed partial class AppHostDocument(IReadOnlyList<AppResource> resources, SourceLine line, ComposeInput input)
{
    // Later files may omit a service or supply what it lacks, so its problems remain in these keys until the files are merged.
    private const string ErrorKey = "x-aspire-error";
    private const string ExecutableKey = "x-aspire-executable";
    private const string UnresolvedKey = "x-aspire-unresolved";

    private const string Completion = "WaitForCompletion";

    // From the weakest condition to the strongest.
    private static readonly string[] WaitTypes = ["WaitUntilStarted", "WaitUntilHealthy", Completion];
    private static readonly string[] Conditions = ["service_started", "service_healthy", "service_completed_successfully"];

    /// <summary>The keys that no longer apply to a service whose program is replaced.</summary>
    public static string[] ProblemKeys => [ErrorKey, UnresolvedKey];

    /// <summary>Returns why a service of the merged files cannot run as its AppHost describes it; null if it can.</summary>
    public static string? RefusalOf(ComposeNode service)
    {
        if (service[ExecutableKey] is { } program && (service["build"] ?? service["image"]) is null)
        {
            return $"runs {Spelling.Quote(program.AsText())}, which is neither a .NET project nor a container";
        }

        ComposeNode[] missing = [.. service[UnresolvedKey]?.AsMapping().Where(one => service["environment"]?[one.Key] is null) ?? []];
        return missing is [] ? service[ErrorKey]?.Text
            : $"needs {string.Join(", ", missing.Select(static one => one.Key))} in its 'environment', "
                + $"because the AppHost has no value: {missing[0].Text}";
    }

    public ComposeNode Read()
    {
        AppResource[] services = [.. resources.Where(IsService)];
        Note("these resources are neither projects nor containers, and do not run", resources.Where(static one =>
            !IsService(one) && one.Parent is null && !one.Types.Intersect(["ParameterResource", "ConnectionStringResource"]).Any()));
        Note("the https endpoints of these projects use http", services.Where(static one =>
            one.Project is not null && one.Endpoints.Any(static endpoint => endpoint.Scheme == "https")));
        IEnumerable<string> volumes = services.SelectMany(static one => one.Mounts).Select(static one => one.Name).OfType<string>();
        return Map(string.Empty, Map("services", services.Select(ServiceOf)), Map("volumes", volumes.Distinct().Select(one => Map(one))));
    }

    private static bool IsService(AppResource resource) => (resource.Project ?? resource.Image ?? resource.Command) is not null;

    private ComposeNode ServiceOf(AppResource resource)
    {
        AppResource.Wait[] waits = [.. WaitsOf(resource, visited: []).Where(wait => wait.Resource != resource.Name)];
        string? error = resource.Error is not null ? $"has settings that cannot be evaluated: {resource.Error}"
            : waits.Where(static wait => wait is { Type: Completion, ExitCode: not 0 })
                .Select(static wait => $"waits for exit code {wait.ExitCode} of '{wait.Resource}', but only 0 counts as completion")
                .FirstOrDefault();
        AppResource.Mount[] databases = GeneratedFiles.ForDatabases(resources.Where(other => other.Parent == resource.Name));
        string[] arguments = [.. ShellWords.Split(resource.ProfileArguments ?? string.Empty, line), .. resource.Arguments];
        return Map(
            resource.Name,
            ProgramOf(resource),
            List("entrypoint", resource is { Image: not null, Command: { } entryPoint } ? [entryPoint] : []),
            List("command", arguments),
            Map("environment", EnvironmentOf(resource)),
            Map("depends_on", waits.GroupBy(static wait => wait.Resource).Select(DependencyOf)),
            HealthOf(resource),
            resource.Replicas == 1 ? null : Map("deploy", Text("replicas", $"{resource.Replicas}")),
            Map("volumes").WithItems(resource.Mounts.Concat(databases).Select(VolumeOf)),
            List("ports", resource.Endpoints.Where(static one => one.HostPort > 0).Select(static one => $"{one.HostPort}:{one.Port}")),
            Map("networks", Map("default", List("aliases", resource.Aliases))),
            List("profiles", resource.StartsExplicitly ? [resource.Name] : []),
            Map(UnresolvedKey, resource.Variables.Select(one => Text(one.Name, one.Error))),
            Text(ErrorKey, error));
    }

    private ComposeNode? ProgramOf(AppResource resource) => resource switch
    {
        { Project: { } project } => Text("build", project),
        { Build: { } build } => Map(
            "build", Text("context", build.Context), Text("dockerfile", build.Dockerfile), Text("target", build.Stage),
            Map("args", build.Arguments.Select(one => Text(one.Name, one.Value)))),
        { Image: { } image } => Text("image", DefaultRegistry.Replace(image, string.Empty)),
        _ => Text(ExecutableKey, resource.Command),
    };

    // Under Aspire, a project listens only on the loopback address of the one machine that all projects share.
    private IEnumerable<ComposeNode?> EnvironmentOf(AppResource resource)
    {
        bool IsListener(string name) => resource.Project is not null && ListenerVariable.IsMatch(name);
        IEnumerable<ComposeNode?> variables =
        [
            .. resource.Variables.Where(static one => one.Value is not null)
                .Select(one => Text(one.Name, IsListener(one.Name) ? HostOfUrl.Replace(one.Value!, "*") : one.Value)),

            // ASP.NET Core warns if addresses override the default port of the image.
            Text("ASPNETCORE_HTTP_PORTS", resource.Variables.Any(one => IsListener(one.Name)) ? string.Empty : null),
        ];
        return variables.DistinctBy(static one => one?.Key);
    }

    // A resource without a process, such as a database, is ready when its parent and the resources that it waits for are.
    private IEnumerable<AppResource.Wait> WaitsOf(AppResource resource, HashSet<AppResource.Wait> visited) =>
        resource.Waits.SelectMany(wait => resources.FirstOrDefault(other => other.Name == wait.Resource) switch
        {
            { } other when IsService(other) => [wait],
            { } other when visited.Add(wait) => WaitsOf(
                other.Parent is null ? other : other with { Waits = [.. other.Waits, wait with { Resource = other.Parent }] }, visited),
            _ => [],
        });

    private ComposeNode DependencyOf(IGrouping<string, AppResource.Wait> waits) =>
        Map(waits.Key, Text("condition", Conditions[Math.Max(0, waits.Max(static wait => Array.IndexOf(WaitTypes, wait.Type)))]));

    // A health check is code in the AppHost. Only the key of an HTTP check describes its request.
    private ComposeNode? HealthOf(AppResource resource)
    {
        string[] requests =
        [
            .. from key in resource.HealthChecks
               from endpoint in resource.Endpoints
               let match = Regex.Match(key, $@"^{Regex.Escape($"{resource.Name}_{endpoint.Name}")}_/?(.*)_2\d\d_check$")
               where match.Success
               select $"curl -f {(resource.Project is null ? endpoint.Scheme : "http")}://localhost:{endpoint.Port}/{match.Groups[1]}",
        ];
        if (resource.Project is not null && resource.HealthChecks.Length > Math.Min(requests.Length, 1))
        {
            input.Note(line, $"of the health checks of '{resource.Name}', only the first HTTP check that expects success can run");
        }

        // The server of an image may listen on other ports before it accepts clients.
        string? connect = resource is { Image: { } image, HealthChecks: not [], Endpoints: [var first, ..] }
            && Preset.OfOfficial(image) is null
            ? $"nc -z localhost {first.Port}" : null;
        return (requests.FirstOrDefault() ?? connect) is not { } command ? null
            : Map("healthcheck", List("test", ["CMD", .. command.Split(' ')]), Text("interval", "1s"), Text("start_period", "5m"));
    }

    private ComposeNode VolumeOf(AppResource.Mount mount)
    {
        string? path = mount.Source ?? (mount.Text is null ? null : GeneratedFiles.Write(mount, line));
        return Map(
            "volumes", Text("type", path is null ? "volume" : "bind"), Text("source", path ?? mount.Name), Text("target", mount.Target),
            Text("read_only", $"{mount.IsReadOnly}"));
    }

    private void Note(string message, IEnumerable<AppResource> affected)
    {
        if (string.Join(", ", affected.Select(static one => one.Name)) is [_, ..] names)
        {
            input.Note(line, $"{message}: {names}");
        }
    }

    private ComposeNode? Text(string key, string? text) => text is null ? null : new(line, key) { Text = text };

    private ComposeNode? List(string key, IEnumerable<string> texts) =>
        Map(key).WithItems(texts.Select(text => Text(key, text)!)) is { Items: not [] } list ? list : null;

    private ComposeNode Map(string key, params IEnumerable<ComposeNode?> entries) =>
        new ComposeNode(line, key).WithEntries(entries.OfType<ComposeNode>());

    [GeneratedRegex(@"^docker\.io/(library/)?")]
    private static partial Regex DefaultRegistry { get; }

    [GeneratedRegex("^(ASPNETCORE_URLS|Kestrel__Endpoints__.+__Url)$")]
    private static partial Regex ListenerVariable { get; }

    [GeneratedRegex(@"(?<=://)[^/;]+(?=:[0-9]+)")]
    private static partial Regex HostOfUrl { get; }
}
