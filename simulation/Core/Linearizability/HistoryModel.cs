namespace SimGraph.Simulation.Linearizability;

/// <summary>A kind of history that can be read and judged.</summary>
internal sealed class HistoryModel
{
    private readonly Func<string, IEnumerable<string>, CheckLimits, JudgedHistory> _judge;

    /// <summary>A kind of history.</summary>
    /// <param name="name">What it is called on the command line.</param>
    /// <param name="description">One line for a reader.</param>
    /// <param name="judge">Judges the lines of a history; the title is for pictures.</param>
    public HistoryModel(string name, string description, Func<string, IEnumerable<string>, CheckLimits, JudgedHistory> judge)
    {
        Name = name;
        Description = description;
        _judge = judge;
    }

    /// <summary>What it is called on the command line.</summary>
    public string Name { get; }

    /// <summary>One line for a reader.</summary>
    public string Description { get; }

    /// <summary>Judges a history, explains the verdict and draws a picture of it.</summary>
    /// <param name="title">Where it is from; for pictures.</param>
    /// <param name="lines">Its lines.</param>
    /// <param name="limits">When to give up.</param>
    /// <exception cref="Formats.HistoryFormatException">A line cannot be understood.</exception>
    public HistoryReport Check(string title, IEnumerable<string> lines, CheckLimits limits) =>
        Judge(title, lines, limits).Explain(limits, isDrawn: true);

    /// <summary>Judges a history. Why it is not linearizable takes longer to find, and can be asked for afterwards.</summary>
    /// <param name="title">Where it is from; for pictures.</param>
    /// <param name="lines">Its lines.</param>
    /// <param name="limits">When to give up.</param>
    /// <exception cref="Formats.HistoryFormatException">A line cannot be understood.</exception>
    public JudgedHistory Judge(string title, IEnumerable<string> lines, CheckLimits limits) => _judge(title, lines, limits);
}
