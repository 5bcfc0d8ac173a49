using SimGraph.Properties;
using SimGraph.Simulation.Linearizability;

namespace SimGraph.Tests.Linearizability;

/// <summary>Loads the recorded histories in the Histories folder, and finds models by name.</summary>
internal static class HistoryFiles
{
    public static HistoryModel Model(string name) => HistoryCatalog.All.Single(model => model.Name == name);

    public static string Folder { get; } = RepositoryFiles.Find("tests", "SimGraph.Tests", "Linearizability", "Histories");

    public static string[] Lines(string file) => File.ReadAllLines(Path.Combine(Folder, file));

    public static HistoryReport Check(string model, params string[] lines) => Model(model).Check("test", lines, new JudgeLimits());

    public static HistoryReport Check(this HistoryModel model, string title, IEnumerable<string> lines, JudgeLimits limits) =>
        model.Judge(title, lines, limits).Explain(limits, isDrawn: true);
}
