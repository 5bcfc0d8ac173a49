using SimGraph.Hosting.Driver.Systems.Compose.Syntax;
using SimGraph.Hosting.Model.Syntax;

namespace SimGraph.Hosting.Driver.Systems.Compose;

/// <summary>Decides which services of a project are part of the system, and checks the references between them.</summary>
internal sealed class ServiceSelection
{
    private const int ServicesMax = 500;
    private const int ReplicasMax = 100;

    private readonly OrderedDictionary<string, ComposeNode> _defined = new(StringComparer.Ordinal);
    private readonly HashSet<string> _omitted;
    private readonly HashSet<string> _enabled = new(StringComparer.Ordinal);
    private readonly HashSet<string> _used = new(StringComparer.Ordinal);
    private readonly HashSet<string> _sideCars = new(StringComparer.Ordinal);
    private readonly Func<ComposeNode, bool> _isSideCar;

    /// <param name="project">The merged files.</param>
    /// <param name="omitted">The names of the services to leave out.</param>
    /// <param name="profiles">The active profiles.</param>
    /// <param name="isSideCar">Whether a service is left out unless <see cref="Use"/> names it.</param>
    public ServiceSelection(
        ComposeNode project, IEnumerable<ComposeNode> omitted, IReadOnlyList<string> profiles, Func<ComposeNode, bool> isSideCar)
    {
        _isSideCar = isSideCar;
        foreach (ComposeNode service in project["services"]?.AsMapping() ?? [])
        {
            _defined[service.Key] = _defined.Count == ServicesMax ? throw service.Error($"there are more than {ServicesMax} services")
                : service;
        }

        if (_defined.Count == 0)
        {
            throw (project["services"] ?? project).Error("there are no services");
        }

        _omitted =
        [
            .. omitted.Select(name => Find(name.AsText(), name).Key),
            .. Defined.Where(static service => ReplicasOf(service) == 0).Select(static service => service.Key),
        ];
        foreach (ComposeNode service in Defined)
        {
            if (service["profiles"]?.AsTexts() is not [_, ..] own || profiles.Contains("*") || own.Intersect(profiles).Any())
            {
                Enable(service, []);
            }
        }
    }

    public IReadOnlyList<ComposeNode> Defined => _defined.Values;

    public IEnumerable<ComposeNode> Enabled => Defined.Where(service => _enabled.Contains(service.Key));

    public ComposeNode[] SideCarsLeftOut => [.. Defined.Where(service => _sideCars.Contains(service.Key) && !IsUsed(service.Key))];

    public bool IsUsed(string name) => _used.Contains(name);

    public static int ReplicasOf(ComposeNode service) =>
        (service["deploy"]?["replicas"]?.AsNumber(0, ReplicasMax), service["scale"]?.AsNumber(0, ReplicasMax)) switch
        {
            ({ } replicas, { } scale) when replicas != scale => throw service["scale"]!.Error("'scale' and 'deploy.replicas' differ"),
            var (replicas, scale) => replicas ?? scale ?? 1,
        };

    public ComposeNode Find(string name, ComposeNode reference) => _defined.GetValueOrDefault(name) ?? throw reference.Error(
        $"there is no service {Spelling.Quote(name)}{Spelling.Suggest(name, _defined.Keys)}");

    /// <summary>Returns a service, and enables it whatever its profiles, as naming it on the command line of Compose does.</summary>
    public ComposeNode Use(string name, ComposeNode reference)
    {
        ComposeNode service = Find(name, reference);
        _used.Add(name);
        Enable(_omitted.Contains(name) ? throw reference.Error($"the service '{name}' is omitted, or has no replicas") : service, []);
        return service;
    }

    /// <summary>Like <see cref="Use"/>, but also accepts the name of one replica.</summary>
    public ComposeNode UseMachine(ComposeNode reference)
    {
        string name = reference.AsText();
        int dash = name.LastIndexOf('-');
        if (_defined.ContainsKey(name) || dash < 0 || !_defined.TryGetValue(name[..dash], out ComposeNode? service)
            || !int.TryParse(name[(dash + 1)..], out int number))
        {
            return Use(name, reference);
        }

        int replicas = ReplicasOf(Use(service.Key, reference));
        return replicas > 1 && number >= 1 && number <= replicas ? service
            : throw reference.Error($"there is no replica '{name}'; '{service.Key}' has {(replicas == 1 ? "only one" : replicas)}");
    }

    public ServiceDependency[] DependenciesOf(ComposeNode service) =>
    [
        .. References(service).Where(dependency => _enabled.Contains(dependency.Key)).Select(static dependency => new ServiceDependency(
            dependency.Key,
            dependency["condition"]?.AsOneOf(["service_started", "service_healthy", "service_completed_successfully"]) switch
            {
                "service_healthy" => ServiceCondition.Healthy,
                "service_completed_successfully" => ServiceCondition.Completed,
                _ => ServiceCondition.Started,
            })),
    ];

    /// <summary>The entries of <c>depends_on</c>, and those that links imply.</summary>
    private static IEnumerable<ComposeNode> References(ComposeNode service) => (service["depends_on"]?.AsMapping() ?? [])
        .Concat((service["links"]?.AsList() ?? []).Select(static link => link.Entry(link.AsText().Split(':')[0])))
        .DistinctBy(static dependency => dependency.Key);

    private void Enable(ComposeNode service, string[] path)
    {
        if (_omitted.Contains(service.Key) || _enabled.Contains(service.Key))
        {
            return;
        }

        if (!IsUsed(service.Key) && _isSideCar(service))
        {
            _sideCars.Add(service.Key);
            return;
        }

        path = [.. path, service.Key];
        foreach (ComposeNode dependency in References(service))
        {
            ComposeNode other = Find(dependency.Key, dependency);
            if (Array.IndexOf(path, other.Key) is >= 0 and var first)
            {
                throw dependency.Error($"the dependencies form a cycle: {string.Join(" -> ", path[first..])} -> {other.Key}");
            }

            if (dependency["required"]?.AsBoolean() != false)
            {
                Enable(other, path);
            }
        }

        _enabled.Add(service.Key);
    }
}
