using Current = SimGraph.Simulation.Linearizability;

namespace SimGraph.Properties.Linearizability;

[Obsolete(Advice)]
public static class HistoryModels
{
    internal const string Advice = "Use the command 'simgraph check'.";

    // Callers may select a model by its index.
    public static IReadOnlyList<HistoryModel> All { get; } = [Forward("register"), Forward("kv"), Forward("graph")];

    private static HistoryModel Forward(string name)
    {
        Current.HistoryModel model = HistoryCatalog.All.Single(one => one.Name == name);
        return new HistoryModel(name, model.Description, (title, lines, limits) => Check(model, title, lines, limits.ToCurrent()));
    }

    private static HistoryReport Check(Current.HistoryModel model, string title, IEnumerable<string> lines, Current.CheckLimits limits)
    {
        try
        {
            Current.HistoryReport report = model.Judge(title, lines, limits).Explain(limits, isDrawn: true);
            return new((Verdict)report.Verdict, report.Operations, report.Partitions, report.States, report.Explanation, report.Picture);
        }
        catch (Current.Formats.HistoryFormatException exception)
        {
            throw new Formats.HistoryFormatException(exception.Line, exception.Problem);
        }
    }
}
