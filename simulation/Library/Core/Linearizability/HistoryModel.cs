namespace SimGraph.Simulation.Linearizability;

/// <summary>A kind of history that can be parsed and checked.</summary>
internal sealed class HistoryModel
{
    private readonly Func<string, IEnumerable<string>, JudgeLimits, JudgedHistory> _judge;

    public HistoryModel(string name, string description, Func<string, IEnumerable<string>, JudgeLimits, JudgedHistory> judge)
    {
        Name = name;
        Description = description;
        _judge = judge;
    }

    /// <summary>The name used on the command line.</summary>
    public string Name { get; }

    public string Description { get; }

    /// <summary>Checks a history. The explanation takes longer to compute, and can be requested afterwards.</summary>
    /// <param name="title">The source of the history, shown in pictures.</param>
    /// <param name="lines">The lines of the history.</param>
    /// <param name="limits">The limits of the check.</param>
    /// <exception cref="Formats.HistoryFormatException">A line cannot be parsed.</exception>
    public JudgedHistory Judge(string title, IEnumerable<string> lines, JudgeLimits limits) => _judge(title, lines, limits);
}
