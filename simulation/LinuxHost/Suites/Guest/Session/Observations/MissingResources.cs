namespace SimGraph.Hosting.Suites.Guest.Session.Observations;

/// <summary>The resources of an AppHost that do not run. One explains a failure only if the tests have tried to use it.</summary>
internal sealed class MissingResources
{
    private readonly List<(string Name, string Reason, int[] Ports)> _missing = [];
    private readonly HashSet<string> _awaited = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>A test may also depend on their effects, such as the tables of a migration.</summary>
    public string[] Differences() => _missing is [] ? []
        : [$"the AppHost runs without '{string.Join("', '", _missing.Select(static one => one.Name).Distinct())}'"];

    public void Add(string name, string reason, int[] ports) => _missing.Add((name, reason, ports));

    public void OnAwaited(string name) => _awaited.Add(name);

    /// <summary>Returns why a resource is missing that the tests have waited for or connected to; null if there is none.</summary>
    public string? FindUsed(List<int> connected) =>
        _missing.Find(one => _awaited.Contains(one.Name) || Array.Exists(one.Ports, connected.Contains)).Reason;
}
