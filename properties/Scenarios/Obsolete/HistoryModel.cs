namespace SimGraph.Properties.Linearizability;

[Obsolete(HistoryModels.Advice)]
public sealed class HistoryModel(string name, string description, Func<string, IEnumerable<string>, CheckLimits, HistoryReport> check)
{
    public string Name { get; } = name;

    public string Description { get; } = description;

    public HistoryReport Check(string title, IEnumerable<string> lines, CheckLimits limits) => check(title, lines, limits);
}
