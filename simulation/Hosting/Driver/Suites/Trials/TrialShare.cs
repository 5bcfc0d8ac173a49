namespace SimGraph.Hosting.Driver.Suites.Trials;

/// <summary>The trials of one kind, which get a fixed share of the time however many trials the other kinds have.</summary>
internal sealed class TrialShare(double share, IEnumerable<Trial> trials)
{
    private readonly List<Trial> _open = [.. trials];

    public TimeSpan Elapsed { get; set; }

    /// <summary>The kind with the lowest value runs next.</summary>
    public double Load => Elapsed.TotalSeconds / share;

    public void Add(Trial trial) => _open.Add(trial);

    /// <summary>Returns null if no trial has runs left.</summary>
    public Trial? Next()
    {
        _open.RemoveAll(static trial => !trial.HasMore && !trial.IsWaiting);
        return _open.Where(static trial => trial.HasMore).MaxBy(static trial => trial.Priority);
    }
}
